using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>Tells which causes are known issues, and what that changes.</summary>
public static class KnownCauses
{
    /// <summary>The same causes, those that are known with the name of their issue. Nothing is left out.</summary>
    public static ImmutableArray<Cause> Name(ImmutableArray<Cause> causes, ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var bySymptom = Expected(issues, timeline).RemoveAll(issue => !issue.MatchesBySymptom);
        return [.. causes.Select(cause => cause.Explained is null ? Name(cause, bySymptom) : cause)];
    }

    /// <summary>The issues that the nodes of a run are known to have.</summary>
    public static ImmutableArray<KnownIssue> Expected(ImmutableArray<KnownIssue> issues, ImmutableArray<RunEvent> timeline)
    {
        var node = RunSubject.In(timeline) is { } subject ? KnownIssue.Describe(subject) : "";
        return [.. issues.Where(issue => issue.IsExpectedOf(node))];
    }

    /// <summary>What a run avoids, each item with the id of its issue.</summary>
    /// <param name="issues">The known issues.</param>
    /// <param name="node">Text that identifies the node under test: its binary or image, and its commit.</param>
    /// <param name="scenario">The scenario of the run, or null. The issues that it shows are not avoided, nor those in
    /// their <see cref="KnownIssue.Despite"/>.</param>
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

    /// <summary>The same for a node as a run records it.</summary>
    public static ImmutableArray<Avoidance> Avoidances(ImmutableArray<KnownIssue> issues, RunSubject subject, string? scenario) =>
        Avoidances(issues, KnownIssue.Describe(subject), scenario);

    /// <summary>Whether a run is invalid for known issues alone, and none of them has a consequence that its entry does not list.</summary>
    public static bool ShowsOnlyKnown(RunVerdict verdict) =>
        new OutcomePolicy().Decide(verdict).Reason == OutcomeReason.KnownNotAccepted;

    /// <summary>The verdict for those who accept what is known: if there is nothing else, what is left is valid, or unknown where something could not be judged.</summary>
    public static Verdict Accept(RunVerdict verdict) =>
        new OutcomePolicy { AcceptsKnown = true }.Decide(verdict).Verdict;

    /// <summary>The issues of a run's nodes that have explanations or a quarantine.</summary>
    internal static ImmutableArray<ExplainedIssue> Explain(
        ImmutableArray<KnownIssue> issues, Plan plan, ImmutableArray<RunEvent> timeline) =>
    [
        .. from issue in Expected(issues, timeline)
           where !issue.MatchesBySymptom
           select new ExplainedIssue(issue.Id, issue.ToString(), issue.CompleteExplanations())
           {
               Summary = issue.Summary,
               Try = issue.Try,
               IsAvoided = plan.Settings.Avoid.Any(avoided => avoided.Issue == issue.Id),
               IsProvoked = issue.IsProvokedBy(plan.Scenario?.Name),
               Quarantines = issue.Quarantine?.AppliesTo(plan, timeline) == true ? issue.Quarantine.Checkers : [],
           },
    ];

    /// <summary>
    /// Release f87a7f5 accepted a checker's inconclusive findings together with its known violations, and later releases
    /// do not. An entry keeps that rule if its wording, or the run, shows that it dates from that release.
    /// </summary>
    internal static RunVerdict KeepOldRule(RunVerdict verdict, ImmutableArray<KnownIssue> issues, RunRecord run)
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
