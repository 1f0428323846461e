using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Matches failure causes to known issues, and derives the resulting exclusions and verdicts.</summary>
internal static class KnownCauses
{
    /// <summary>
    /// Labels each unexplained cause with the known issue whose symptoms match, if any. Returns all causes.
    /// </summary>
    public static ImmutableArray<Cause> Name(ImmutableArray<Cause> causes, ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var bySymptom = Expected(issues, timeline).RemoveAll(issue => !issue.MatchesBySymptom);
        return [.. causes.Select(cause => cause.Explained is null ? Name(cause, bySymptom) : cause)];
    }

    /// <summary>Returns the known issues that apply to the build tested in a run.</summary>
    public static ImmutableArray<KnownIssue> Expected(ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var node = RunSubject.In(timeline) is { } subject ? KnownIssue.Describe(subject) : "";
        return [.. issues.Where(issue => issue.IsExpectedOf(node))];
    }

    /// <summary>Returns the exclusions and workarounds that apply to a run, each tagged with its issue's id.</summary>
    /// <param name="node">Text that identifies the node under test: its binary or image, and its commit.</param>
    /// <param name="scenario">
    /// The run's scenario, or null. Issues that it reproduces, and those in their <see cref="KnownIssue.Despite"/>, are
    /// not avoided.
    /// </param>
    public static ImmutableArray<Avoidance> Avoidances(ImmutableArray<KnownIssue> issues, string node, string? scenario)
    {
        var expected = issues.RemoveAll(issue => !issue.IsExpectedOf(node));
        var allowed = expected.Where(issue => issue.IsProvokedBy(scenario))
            .SelectMany(issue => issue.Despite.Add(issue.Id))
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. expected
                .Where(issue => issue.Avoid is not null && !allowed.Contains(issue.Id))
                .Select(issue => issue.Avoid! with { Issue = issue.Id })
        ];
    }

    /// <summary>Returns the exclusions and workarounds that apply to a recorded build.</summary>
    public static ImmutableArray<Avoidance> Avoidances(ImmutableArray<KnownIssue> issues, RunSubject subject, string? scenario) =>
        Avoidances(issues, KnownIssue.Describe(subject), scenario);

    /// <summary>Returns the run's verdict as if <c>--accept-known</c> were given.</summary>
    public static Verdict Accept(RunVerdict verdict) =>
        new OutcomePolicy { AcceptsKnown = true }.Decide(verdict).Verdict;

    /// <summary>
    /// Returns the applicable known issues that are matched by evidence instead of symptoms, prepared for rechecking
    /// the run.
    /// </summary>
    internal static ImmutableArray<ExplainedIssue> Explain(
        ImmutableArray<KnownIssue> issues, Plan plan, ImmutableArray<RunEvent> timeline) =>
    [
        .. from issue in Expected(issues, timeline)
           where !issue.MatchesBySymptom
           select new ExplainedIssue(issue.Id, issue.ToString(), issue.CompleteExplanations())
           {
               Summary = issue.Summary,
               Try = issue.Try,
               IsAvoided = issue.IsAvoidedBy(plan),
               IsProvoked = issue.IsProvokedBy(plan.Scenario?.Name),
           },
    ];

    /// <summary>
    /// Accepts a checker's inconclusive findings along with its known violations, as suite release f87a7f5 did. Applies
    /// only to known issues or runs from that release.
    /// </summary>
    internal static RunVerdict ApplyLegacyAcceptance(RunVerdict verdict, ImmutableArray<KnownIssue> issues, RunRecord run)
    {
        var checkers = (
            from cause in verdict.Causes
            from issue in issues
            where cause.Known == issue.ToString() && issue is { Signature.IsEmpty: true, MatchesBySymptom: true }
            where PlanBegan.Find(run) is null || issue.UsesOldWording(cause)
            from part in cause.Parts
            select part.Checker).ToList();
        var results = OutcomePolicy.Remaining(verdict).Select(result =>
            checkers.Contains(result.Checker)
                ? result with { Findings = result.Findings.RemoveAll(finding => finding.IsDoubt) }
                : result);
        return checkers.Count == 0 ? verdict : verdict with { Remaining = [.. results] };
    }

    private static Cause Name(Cause cause, ImmutableArray<KnownIssue> issues)
    {
        var issue = issues.Where(issue => issue.Explains(cause)).MinBy(issue => NotListed(cause, issue).Length);
        return cause with { Known = issue?.ToString(), NotAccepted = issue is null ? [] : NotListed(cause, issue) };
    }

    private static ImmutableArray<string> NotListed(Cause cause, KnownIssue issue) =>
        [.. cause.Consequences.Except(issue.Consequences, StringComparer.Ordinal)];
}
