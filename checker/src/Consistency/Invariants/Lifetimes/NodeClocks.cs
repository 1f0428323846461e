using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>What is known of the clocks of nodes, which decide when something ends.</summary>
/// <param name="table">The history.</param>
/// <param name="until">Until when nobody set them, in nanoseconds of the run; null where nobody says.</param>
internal sealed class NodeClocks(CallTable table, long? until)
{
    private readonly bool _hasTimes = table.Any(call => call.InvokeTime != 0);

    /// <summary>Whether it is known when a call ended, and that it was before somebody set a clock.</summary>
    public bool Hold(in Call call) => _hasTimes && call.CompleteTime < (until ?? long.MaxValue);

    /// <summary>Counts a call whose timing is not checked because a clock had been set.</summary>
    public void Skip(Observations observations)
    {
        if (_hasTimes)
            observations.Count(DecidedShare.SkippedReads);
    }

    /// <summary>Says what could not be judged, or was taken for granted.</summary>
    public void Doubt(Observations observations)
    {
        if (!_hasTimes && table.Count > 0)
            observations.Doubt(HistoryKinds.NoTimes, "The history has no timestamps, so lifetimes cannot be checked.");
        else if (until < long.MaxValue && observations.Reads == 0)
            observations.Doubt(HistoryKinds.ClocksSet,
                "A node's clock was changed before any time-dependent result was observed.");
        else if (until is null && observations.HasViolations)
            observations.Doubt(HistoryKinds.ClocksUnknown,
                "There is no timeline.jsonl next to the history, so the check assumes that no node's clock was "
                    + "changed.");
    }
}
