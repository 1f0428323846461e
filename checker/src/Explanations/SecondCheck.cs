using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Separates known bugs from new ones by applying each known issue's rules to the evidence and rerunning the checkers.
/// A violation that disappears belongs to that issue; the rest are new unless quarantined.
/// </summary>
/// <remarks>
/// Rules run in <see cref="ExplanationStage"/> order. They edit the history through <see cref="HistoryEditor"/> or
/// match findings directly. Findings are grouped into causes only afterwards.
/// </remarks>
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
    public RunVerdict Apply(
        RunVerdict verdict, ImmutableArray<ExplainedIssue> issues, CancellationToken cancellationToken)
    {
        var stops = issues.SelectMany(issue => issue.Explains).OfType<NodeDownExplanation>();
        var evidence = new RunEvidence(run, verdict.Results, RequestOf, cancellationToken) { KnownStops = [.. stops] };
        var contexts = issues.Select(issue => new ExplanationContext(evidence, issue)).ToList();
        var results = evidence.Current;
        verdict = verdict with { Counts = FindingCounts.Of(results) };
        foreach (var stage in Enum.GetValues<ExplanationStage>())
        {
            foreach (var context in contexts)
                Explain(context, stage, results);
        }

        // Failures that were no violation only get their reason.
        verdict = verdict with
        {
            Results =
                [.. verdict.Results.Zip(results, (first, last) => first.Verdict == Verdict.Invalid ? first : last)],
            Requests = [.. results.SelectMany(result => result.Requests)],
        };
        for (var place = 0; place < results.Length; place++)
        {
            var steps = IssueExplanation.BlameSteps(
                evidence, results[place], finding => contexts.Exists(context => context.Excuses(finding)));
            contexts.ForEach(context => context.EnforceLimits(steps));
            if (steps.Verdict == Verdict.Invalid && verdict.Results[place].Verdict != Verdict.Invalid)
                verdict = verdict with { Results = verdict.Results.SetItem(place, steps) };
            results[place] = QuarantinedChecks.Apply(
                contexts, AttributeMissingKeys(contexts, Excuse(evidence, contexts, place, steps)));
        }

        verdict = verdict with { Shares = DecidedShares.Count(evidence, Workloads) };
        var showed = contexts.FindAll(context => context.Explained.Count > 0);
        if (contexts.Count > 0)
            verdict = UnreadKeys.Apply(verdict, results, run.History, isFinal: showed.Count == 0);
        var causes = new ExplainedCauses(evidence, invocation => RequestOf(invocation).Commands[0]);
        if (showed.Count == 0)
        {
            var all = verdict.Results.Zip(
                results, (first, last) => last.Findings.Any(one => one.Diagnosis is not null) ? last : first);
            return verdict with { Causes = causes.FindAll([.. all]), Issues = Report(contexts, results) };
        }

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
                   Quarantined = QuarantinedChecks.FindCheckers(results, outcome.Id),
               },
        ];
    }

    /// <summary>Checks whether correcting the history could remove any of a result's violations.</summary>
    private static bool DependsOnHistory(CheckResult result) => !result.Unexplained.IsEmpty
        || result.Violations.Any(finding => !finding.Operations.IsEmpty && (finding.Capture is null
            || MechanismCatalogue.Of(finding.Kind).Scope == MechanismScope.Key));

    private static bool IsAboutFailures(Finding finding) =>
        finding.Is(RunKinds.Unavailable, RunKinds.KeepsFailing, RunKinds.WritesKeepFailing, RunKinds.NotLive)
        || finding.Is(ResourceKinds.WritesStalled, ResourceKinds.ReadsStalled);

    private static bool HasOpenFailures(CheckResult result) => result.Requests.Any(row => row.IsOpen);

    private static (string, string?, string?, string?) Identify(Finding finding) =>
        (finding.Kind, finding.Key, finding.Variant, finding.Capture is null ? null : finding.Node);

    /// <summary>
    /// Blames a known issue for missing test coverage, if correcting the history for that issue removed the covering
    /// operations.
    /// </summary>
    private static CheckResult AttributeCoverageGaps(CheckResult before, CheckResult after, string issue)
    {
        var id = before.Findings.FirstOrDefault(IsGap) is { } earlier ? earlier.Issue : issue;
        return id is null || !after.Findings.Any(IsGap) ? after : after with
        {
            Findings = [.. after.Findings.Select(one => IsGap(one) ? one with { Issue = id } : one)],
            NotTested = [.. after.NotTested.Select(gap =>
                gap.Reason == UntestedReason.NotReached ? gap with { Issue = id } : gap)],
        };

        static bool IsGap(Finding finding) => finding.Is(CoverageKinds.NotReached);
    }

    private static CheckResult AttributeMissingKeys(List<ExplanationContext> contexts, CheckResult result) => result with
    {
        Findings =
        [
            .. result.Findings.Select(one => one.Is(EvidenceKinds.PartMissing)
                && contexts.Find(context => context.Excuses(one)) is { } cause
                    ? one with { Issue = cause.Issue.Id } : one),
        ],
    };

    private void Explain(ExplanationContext context, ExplanationStage stage, CheckResult[] results)
    {
        var explanations = context.Issue.Explains.SelectMany(explanation => explanation.Parts)
            .Where(explanation => explanation.Stage == stage && context.AppliesFrom(explanation) is not null)
            .ToList();
        var isNeeded = explanations.Count > 0 && (context.Issue.IsProvoked || Array.Exists(results, result =>
            DependsOnHistory(result) || explanations.Exists(one => result.Violations.Any(one.MayExcuse))));
        if (!isNeeded && !(explanations.Exists(one => one.ExplainsFailures) && Array.Exists(results, HasOpenFailures)))
            return;
        var (version, edits) = (context.History.Version, context.History.Edits);
        context.History.Issue = context.Issue.Id;
        var weakened = context.History.Weakened.ToList();
        explanations.ForEach(context.Apply);

        // Without a violation, naming the reason of a failure takes no evidence away.
        if (!isNeeded)
            context.History.Weakened.IntersectWith(weakened);
        if (context.History.Version == version)
            return;
        var corrected = context.History.ApplyTo(run);
        for (var place = 0; place < results.Length; place++)
        {
            var before = results[place];
            if (!DependsOnHistory(before) && !HasOpenFailures(before))
                continue;
            if (context.History.Edits == edits && !HasOpenFailures(before) && !before.Violations.Any(IsAboutFailures))
                continue;
            var after = CheckAgain(context.Evidence, place, corrected);
            if (after.Verdict == Verdict.Unknown && after.Findings.FirstOrDefault(IsNewDoubt) is { } doubt)
            {
                // A check that can no longer decide has not shown that the violation is gone.
                context.Decline($"{after.Checker} could not decide the corrected history: {doubt.Message}");
                continue;
            }

            var left = after.Violations.Select(Identify).ToHashSet();
            context.Explained.AddRange(before.Violations.Where(finding => !left.Contains(Identify(finding))));
            results[place] = AttributeCoverageGaps(before, after, context.Issue.Id);

            bool IsNewDoubt(Finding finding) => finding.Is(EvidenceKinds.CheckerFailed, HistoryKinds.MalformedHistory);
        }
    }

    /// <summary>
    /// Reruns a checker on the corrected history. If keys are independent, rechecks only those edited or reported.
    /// Rechecks every key if the sampled findings change, since samples omit some keys.
    /// </summary>
    private CheckResult CheckAgain(RunEvidence evidence, int place, RunRecord corrected)
    {
        var before = evidence.Current[place];
        if (!before.HasIndependentKeys)
            return check(place, corrected);
        var keys = evidence.History.FindEditedKeys(evidence.Attempts)
            .Concat(before.Findings.Concat(before.Unexplained).Select(finding => finding.Key).OfType<string>());
        var after = check(place, corrected with { OnlyKeys = keys.ToHashSet(StringComparer.Ordinal) });
        return Samples(after).SetEquals(Samples(before))
            ? after with { Looked = before.Looked }
            : check(place, corrected);

        static HashSet<(string, string?)> Samples(CheckResult result) =>
        [
            .. result.Findings.Where(one => one.IsDoubt || one.Variant is not null)
                .Select(one => (one.Kind, one.Subject)),
        ];
    }

    private CheckResult Excuse(RunEvidence evidence, List<ExplanationContext> contexts, int place, CheckResult result)
    {
        if (!result.Violations.Any(finding => contexts.Exists(context => context.Excuses(finding))))
            return result;

        // A sample of excused findings says nothing about the rest.
        if (result.IsSample)
            result = check(place, evidence.History.ApplyTo(run) with { ListsAllFindings = true });
        var violations = result.Violations.ToList();
        var byIssue = violations.ToLookup(finding => contexts.Find(context => context.Excuses(finding)));
        foreach (var excused in byIssue)
        {
            if (excused.Key is not { } issue)
                continue;
            // A bug that spoils every reply of one kind also keeps the workload from showing that kind to work.
            if (excused.Any(finding => finding.Step is not null))
                result = AttributeCoverageGaps(result with { Findings = [] }, result, issue.Issue.Id);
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
