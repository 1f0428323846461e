using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>Determines which calls can have their expiry times checked, given the run's clock faults.</summary>
/// <param name="until">The time of the first clock fault, in nanoseconds of the run; null if unknown.</param>
internal sealed class NodeClocks(CallTable table, long? until)
{
    private readonly bool _hasTimes = table.Any(call => call.InvokeTime != 0);

    /// <summary>Checks whether the history has timestamps and the call completed before any clock fault.</summary>
    public bool AreReliableFor(in Call call) => _hasTimes && call.CompleteTime < (until ?? long.MaxValue);

    /// <summary>Counts a call whose timing is not checked because a clock had been set.</summary>
    public void Skip(Observations observations)
    {
        if (_hasTimes)
            observations.Count(DecidedShare.SkippedReads);
    }

    /// <summary>
    /// Records an inconclusive finding if expiry times could not be checked. Also records one if violations were found
    /// but clock changes cannot be ruled out.
    /// </summary>
    public void ReportInconclusive(Observations observations)
    {
        if (!_hasTimes && table.Count > 0)
            observations.Inconclusive(HistoryKinds.NoTimes, "The history has no timestamps, so lifetimes cannot be checked.");
        else if (until < long.MaxValue && observations.Reads == 0)
            observations.Inconclusive(HistoryKinds.ClocksSet,
                "A node's clock was changed before any time-dependent result was observed.");
        else if (until is null && observations.HasViolations)
            observations.Inconclusive(HistoryKinds.ClocksUnknown,
                "There is no timeline.jsonl next to the history, so the check assumes that no node's clock was "
                    + "changed.");
    }
}
