using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Decides from the runs of a scenario whether a bug is there. It knows the bug only by its id.</summary>
/// <param name="issue">The bug.</param>
/// <param name="runs">How many runs must pass; null for what the entry says.</param>
internal sealed class ScenarioTally(KnownIssue issue, int? runs)
{
    /// <summary>For an entry whose tries cannot be counted.</summary>
    private const int UsualRuns = 3;

    /// <summary>It gives up once so many more runs have missed than counted.</summary>
    private const int MaxExcessMisses = 3;

    private readonly int? _neededRuns = runs ?? issue.Reproduction?.Runs ?? (HasTrigger(issue) ? null : UsualRuns);

    private int _clean, _misses, _tries;
    private string? _sign;

    /// <summary>What the last run contributed, as a clause.</summary>
    public string Progress { get; private set; } = "";

    public Cause? FindProof(RunVerdict verdict) => verdict.Causes
        .FirstOrDefault(cause => verdict.Verdict == Verdict.Invalid && IssueReference.Names(cause.Known, issue));

    /// <summary>Returns null while more runs are needed.</summary>
    /// <param name="verdict">That of a run which was checked with the entry.</param>
    /// <param name="faults">The faults of its plan.</param>
    public ReproResult? Add(RunVerdict verdict, IEnumerable<string> faults)
    {
        if (FindProof(verdict) is not null)
            return new(Verdict.Invalid, $"it showed in run {_clean + _misses + 1}");
        var own = verdict.Issues.FirstOrDefault(outcome => outcome.Id == issue.Id) ?? new IssueOutcome(issue.Id);
        var skipped = verdict.NotTested.FirstOrDefault(item =>
            faults.Contains(item.Name, StringComparer.Ordinal) && WasLeftOut(verdict, item));
        _sign ??= own.HasSigns ? own.Sign ?? "its entry found a trace" : null;
        if (DescribeMiss(verdict, own, skipped) is { } miss)
        {
            Progress = $"not counted: {miss}";
            var isHopeless = ++_misses >= _clean + MaxExcessMisses || skipped?.Reason == UntestedReason.Unsupported;
            return isHopeless ? new(Verdict.Unknown, miss) : null;
        }

        (_clean, _tries) = (_clean + 1, _tries + own.Triggers);
        var (done, needed, unit) = _neededRuns is { } count ? (_clean, count, "run") : (_tries, issue.Tries, "trigger");
        Progress = $"no sign of it after {TextLayout.Count(done, unit)} ({needed} needed)";
        return done < needed ? null : new(Verdict.Valid, Progress);
    }

    private static bool HasTrigger(KnownIssue entry) =>
        entry.Try is not null || entry.Explanations.Any(explanation => explanation.Triggers.Any());

    /// <summary>A run also lists a fault that is avoided only at times when its plan does not have it.</summary>
    private static bool WasLeftOut(RunVerdict verdict, Untested fault) => fault.Reason != UntestedReason.Avoided
        || verdict.Results.Any(result => result.Looked.ContainsKey(CoverageChecker.AvoidedCount(fault.Name)));

    /// <summary>A cause that no entry explains may be this bug in another form.</summary>
    private string? DescribeMiss(RunVerdict verdict, IssueOutcome own, Untested? skipped) =>
        new OutcomePolicy { AcceptsKnown = true }.Decide(verdict) switch
        {
            { NewCauses: [var cause, ..] } => $"a run has a cause that no entry explains: {cause.What}",
            _ when skipped is not null => $"{skipped.Name} was not tested: {skipped.Why}",
            { Verdict: not Verdict.Valid } outcome =>
                string.Concat(outcome.KnownCauses.Select(cause => $"{IssueReference.Parse(cause.Known!).Id} showed; "))
                + (UnknownReason.FindAll(outcome).FirstOrDefault()?.Text ?? "a run is invalid"),
            _ when _sign is not null => $"no check failed, but it is probably still there: {_sign}",
            _ when HasTrigger(issue) && own.Triggers == 0 =>
                $"the scenario did not reach its trigger{(issue.Trigger is null ? "" : $" ({issue.Trigger})")}",
            _ => null,
        };
}
