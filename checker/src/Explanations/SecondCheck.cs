using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Separates known bugs from new ones by applying each known issue's rules to the evidence. A violation that a rule
/// matches, or that disappears once it has explained failed requests, belongs to that issue; the rest are new.
/// </summary>
/// <remarks>No rule changes the history. Findings are grouped into causes only afterwards.</remarks>
/// <param name="check">Reruns the checker at an index of the verdict's results.</param>
internal sealed class SecondCheck(RunRecord run, Func<int, RunRecord, CheckResult> check)
{
    /// <summary>How many remaining findings of one kind are listed for a file.</summary>
    private const int MaxListedPerFile = 20;

    /// <summary>Maps an invocation to the client request that it sends.</summary>
    public Func<Operation, ClientRequest> RequestOf { get; init; } = ClientRequest.Of;

    public ImmutableArray<KeyValuePair<string, History>> Workloads { get; init; } = [];

    /// <summary>
    /// Applies the known issues and returns the verdict with its causes, each issue's outcome and the remaining
    /// findings.
    /// </summary>
    public RunVerdict Apply(RunVerdict verdict, ImmutableArray<ExplainedIssue> issues)
    {
        var stops = issues.SelectMany(issue => issue.Explains).OfType<NodeDownExplanation>();
        var evidence = new RunEvidence(run, verdict.Results, RequestOf) { KnownStops = [.. stops] };
        var contexts = issues.Select(issue => new ExplanationContext(evidence, issue)).ToList();
        var results = evidence.Current;
        verdict = verdict with { Counts = FindingCounts.Of(results) };
        contexts.ForEach(ExplainFailures);
        contexts.ForEach(MatchFindings);

        // Failures that were no violation only get their reason.
        verdict = verdict with
        {
            Results =
                [.. verdict.Results.Zip(results, (first, last) => first.Verdict == Verdict.Invalid ? first : last)],
            Requests = [.. results.SelectMany(result => result.Requests)],
        };
        for (var place = 0; place < results.Length; place++)
            results[place] = AttributeMissingKeys(contexts, Excuse(evidence, contexts, place, results[place]));

        verdict = verdict with { Shares = DecidedShares.Count(evidence, Workloads) };
        var showed = contexts.FindAll(context => context.Explained.Count > 0);
        var causes = new ExplainedCauses(evidence, invocation => RequestOf(invocation).Commands[0]);
        if (showed.Count == 0)
            return verdict with { Causes = causes.FindAll(verdict.Results), Issues = Report(contexts, results) };

        return verdict with
        {
            Causes = causes.Find(showed, [.. results]),
            Issues = Report(contexts, results),
            Remaining = [.. results, .. ExcusedWorkloads.Check(evidence, showed, Workloads)],
        };
    }

    private static ImmutableArray<IssueOutcome> Report(List<ExplanationContext> contexts, CheckResult[] results)
    {
        var isInvalid = Array.Exists(results, result => result.Verdict == Verdict.Invalid);
        return
        [
            .. from context in contexts
               let outcome = context.Outcome with { Sign = IssueSigns.Find(context) }
               where outcome.HasSigns || context.Issue.IsProvoked
                   || (isInvalid && (outcome.Triggers > 0 || !outcome.Declined.IsEmpty))
               select outcome with
               {
                   Triggers = context.Issue is { IsProvoked: true, Try: { } real }
                       ? real.Count(context.Evidence)
                       : outcome.Triggers,
                   Excused = outcome.Showed ? outcome.Excused : [],
                   Declined = isInvalid ? outcome.Declined : [],
               },
        ];
    }

    /// <summary>Checks whether a result has a violation that rests on the requests of clients.</summary>
    private static bool DependsOnHistory(CheckResult result) => result.Violations.Any(finding =>
        !finding.Operations.IsEmpty
        && (finding.Capture is null || MechanismCatalogue.Of(finding.Kind).Scope == MechanismScope.Key));

    private static bool IsAboutFailures(Finding finding) =>
        finding.Is(RunKinds.Unavailable, RunKinds.KeepsFailing, RunKinds.WritesKeepFailing, RunKinds.NotLive)
        || finding.Is(ResourceKinds.WritesStalled, ResourceKinds.ReadsStalled);

    private static bool HasOpenFailures(CheckResult result) => result.Requests.Any(row => row.IsOpen);

    private static (string, string?, string?, string?) Identify(Finding finding) =>
        (finding.Kind, finding.Key, finding.Variant, finding.Capture is null ? null : finding.Node);

    private static CheckResult AttributeMissingKeys(List<ExplanationContext> contexts, CheckResult result) => result with
    {
        Findings =
        [
            .. result.Findings.Select(one => one.Is(EvidenceKinds.PartMissing)
                && contexts.Find(context => context.Excuses(one)) is { } cause
                    ? one with { Issue = cause.Issue.Id } : one),
        ],
    };

    private static List<IssueExplanation> ListRules(ExplanationContext context, bool ofFailures) =>
        [.. context.Issue.Explains.Where(rule => rule.ExplainsFailures == ofFailures && context.Applies(rule))];

    private static bool IsNeeded(ExplanationContext context, List<IssueExplanation> rules) => context.Issue.IsProvoked
        || Array.Exists(context.Evidence.Current, result =>
            DependsOnHistory(result) || rules.Exists(rule => result.Violations.Any(rule.MayExcuse)));

    private static void MatchFindings(ExplanationContext context)
    {
        if (ListRules(context, ofFailures: false) is var rules && IsNeeded(context, rules))
            rules.ForEach(context.Apply);
    }

    /// <summary>Excuses the failed requests of an issue, and reruns the checkers that account for them.</summary>
    private void ExplainFailures(ExplanationContext context)
    {
        var (evidence, rules) = (context.Evidence, ListRules(context, ofFailures: true));
        var (results, isNeeded) = (evidence.Current, IsNeeded(context, rules));
        if (rules.Count == 0 || !(isNeeded || Array.Exists(results, HasOpenFailures)))
            return;
        var (excused, weakened) = (evidence.ExcusedFailures.Count, evidence.Weakened.ToList());
        rules.ForEach(context.Apply);

        // Without a violation, naming the reason of a failure takes no evidence away.
        if (!isNeeded)
            evidence.Weakened.IntersectWith(weakened);
        if (evidence.ExcusedFailures.Count == excused)
            return;
        var excusing = evidence.Excused;
        for (var place = 0; place < results.Length; place++)
        {
            var before = results[place];
            if (!HasOpenFailures(before) && !(DependsOnHistory(before) && before.Violations.Any(IsAboutFailures)))
                continue;
            var after = check(place, excusing);
            if (after.Findings.FirstOrDefault(finding => finding.Is(EvidenceKinds.CheckerFailed)) is { } doubt)
            {
                // A check that can no longer decide has not shown that the violation is gone.
                context.Decline($"{after.Checker} could not decide with the excused requests: {doubt.Message}");
                continue;
            }

            var left = after.Violations.Select(Identify).ToHashSet();
            context.Explained.AddRange(before.Violations.Where(finding => !left.Contains(Identify(finding))));
            results[place] = after;
        }
    }

    private CheckResult Excuse(RunEvidence evidence, List<ExplanationContext> contexts, int place, CheckResult result)
    {
        if (!result.Violations.Any(finding => contexts.Exists(context => context.Excuses(finding))))
            return result;

        // A sample of excused findings says nothing about the rest.
        if (result.IsSample)
            result = check(place, evidence.Excused with { ListsAllFindings = true });
        var violations = result.Violations.ToList();
        var byIssue = violations.ToLookup(finding => contexts.Find(context => context.Excuses(finding)));
        foreach (var excused in byIssue)
        {
            if (excused.Key is not { } issue)
                continue;
            issue.Explained.AddRange(Sample(excused));
            issue.Count(excused.Count(), violations.Count, $"findings of {result.Checker}");
        }

        var doubts = result.Findings.RemoveAll(finding => !finding.IsDoubt);
        return result with
        {
            Verdict = byIssue.Contains(null) ? Verdict.Invalid : doubts.IsEmpty ? Verdict.Valid : Verdict.Unknown,
            Findings = [.. Sample(byIssue[null]), .. Sample(doubts)],
        };

        static IEnumerable<Finding> Sample(IEnumerable<Finding> findings) => findings
            .GroupBy(finding => (finding.Kind, finding.Node, finding.File))
            .SelectMany(same => same.Key.File is null ? same : Shorten([.. same]));

        static IEnumerable<Finding> Shorten(List<Finding> same) => same.Take(MaxListedPerFile).Select((finding, place) =>
            place == MaxListedPerFile - 1 ? finding with { Weight = same.Skip(place).Sum(rest => rest.Weight) } : finding);
    }
}
