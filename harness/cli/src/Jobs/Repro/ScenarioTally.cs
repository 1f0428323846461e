using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Jobs.Repro;

/// <summary>Counts runs of a scenario to decide whether a known bug, matched by id, is still present.</summary>
/// <param name="runs">How many runs must pass; null for what the entry says.</param>
internal sealed class ScenarioTally(KnownIssue issue, int? runs)
{
    /// <summary>
    /// The number of passing runs required if the suite cannot count how often a run provoked the bug.
    /// </summary>
    private const int DefaultRuns = 3;

    /// <summary>The result becomes unknown once inconclusive runs outnumber passing runs by this many.</summary>
    private const int MaxExcessMisses = 3;

    private readonly int? _neededRuns = runs ?? issue.Reproduction?.Runs ?? (HasTrigger(issue) ? null : DefaultRuns);

    private int _clean, _misses, _tries;
    private string? _sign, _otherCause;

    /// <summary>Whether a trace that the entry recognizes shows the bug, even if no check fails.</summary>
    public bool CountsSigns { get; init; }

    /// <summary>A clause that describes the latest run, for progress output.</summary>
    public string Progress { get; private set; } = "";

    public Cause? FindProof(RunVerdict verdict) => verdict.Causes
        .FirstOrDefault(cause => verdict.Verdict == Verdict.Invalid && IssueReference.Names(cause.Known, issue));

    /// <summary>Records a run. Returns the result, or null if more runs are needed.</summary>
    /// <param name="verdict">The run's verdict, checked with the issue's entry.</param>
    public ReproResult? Add(RunVerdict verdict, IEnumerable<string> faults)
    {
        if (FindProof(verdict) is not null)
            return new(Verdict.Invalid, $"it showed in run {_clean + _misses + 1}");
        var own = verdict.Issues.FirstOrDefault(outcome => outcome.Id == issue.Id) ?? new IssueOutcome(issue.Id);
        var skipped = ListSkipped(verdict, faults).FirstOrDefault();
        _sign ??= own.HasSigns ? own.Sign ?? "its entry found a trace" : null;
        if (CountsSigns && _sign is not null)
            return new(Verdict.Invalid, $"no check failed in run {_clean + _misses + 1}, but {_sign}");
        var outcome = new OutcomePolicy { AcceptsKnown = true }.Decide(verdict);
        _otherCause ??= outcome.NewCauses.FirstOrDefault()?.What;
        if (DescribeMiss(outcome, own, skipped) is { } miss)
        {
            Progress = $"not counted: {miss}";

            // Every run of this build would lack the same fault, or meet the same new format.
            var isHopeless = ++_misses >= _clean + MaxExcessMisses || skipped?.Reason == UntestedReason.Unsupported
                || FormatSection.Lines(verdict) is not [];
            return isHopeless ? new(Verdict.Unknown, miss) { IsOtherFailure = _otherCause is not null } : null;
        }

        (_clean, _tries) = (_clean + 1, _tries + own.Triggers);
        var (done, needed, unit) = _neededRuns is { } count ? (_clean, count, "run") : (_tries, issue.Tries, "trigger");
        Progress = $"no sign of it after {TextLayout.Count(done, unit)} ({needed} needed)";
        return done < needed ? null : new(Verdict.Valid, Progress);
    }

    /// <summary>Lists the planned faults that a run has not made.</summary>
    private static IEnumerable<Untested> ListSkipped(RunVerdict verdict, IEnumerable<string> faults) =>
        verdict.NotTested
            .Where(item => faults.Contains(item.Name, StringComparer.Ordinal) && WasLeftOut(verdict, item));

    private static bool HasTrigger(KnownIssue entry) =>
        entry.Try is not null || entry.Explanations.Any(explanation => explanation.Triggers.Any());

    /// <summary>
    /// Checks whether a fault listed as untested was really skipped. A fault excluded for part of a run is listed even
    /// if no injection was affected.
    /// </summary>
    private static bool WasLeftOut(RunVerdict verdict, Untested fault) => fault.Reason != UntestedReason.Avoided
        || verdict.Results.Any(result => result.Looked.ContainsKey(CoverageChecker.AvoidedCount(fault.Name)));

    /// <summary>
    /// Explains why a run does not count as passing, or returns null. No run counts after an unexplained failure, since
    /// that may be the known bug in another form.
    /// </summary>
    private string? DescribeMiss(RunOutcome outcome, IssueOutcome own, Untested? skipped) =>
        outcome switch
        {
            _ when _otherCause is not null => $"a run has a cause that no entry explains: {_otherCause}",
            _ when skipped is not null => $"{skipped.Name} was not tested: {skipped.Why}",
            { Verdict: not Verdict.Valid } =>
                string.Concat(outcome.KnownCauses.Select(cause => $"{IssueReference.Parse(cause.Known!).Id} showed; "))
                + (UnknownReason.FindAll(outcome).FirstOrDefault()?.Text ?? "a run is invalid"),
            _ when _sign is not null => $"no check failed, but it is probably still there: {_sign}",
            _ when HasTrigger(issue) && own.Triggers == 0 =>
                $"the scenario did not reach its trigger{(issue.Trigger is null ? "" : $" ({issue.Trigger})")}",
            _ => null,
        };
}
