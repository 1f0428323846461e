using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// Detects stale reads of a register with repeated values, without a search: an earlier call established another value,
/// and no intervening call can restore the one read. It never proves validity. The time is proportional to calls times
/// concurrency.
/// </summary>
internal sealed class StaleProcedure(OperationValue initial) : IProcedure
{
    public const string Name = "stale-values";

    /// <summary>The average number of calls examined per call at which the procedure gives up.</summary>
    private const long MaxExaminedPerCall = 2_000;

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        var calls = partition.Calls;
        if (!RegisterCalls.AreAll(calls))
            return null;
        var between = new CallsBetween(calls);
        var witnesses = LastToBegin(calls);
        for (var read = 0; read < calls.Length && between.Examined <= MaxExaminedPerCall * calls.Length; read++)
        {
            if (read % 1024 == 0)
                budget.CancellationToken.ThrowIfCancellationRequested();
            if (!calls[read].IsOk || calls[read].Function == FunctionCode.Write)
                continue;
            var witness = witnesses[read];
            var before = witness < 0 ? initial : RegisterCalls.ValueAfter(calls[witness]);
            if (!between.CanTransition(before, RegisterCalls.Seen(calls[read]), witness, read))
                return new PartitionOutcome(Verdict.Invalid, Name, Describe(partition, witness, read));
        }

        return null;
    }

    private static Finding Describe(Partition partition, int witness, int read)
    {
        var before = witness < 0 ? "the register had its initial value" : $"{partition.Describe(witness)} had completed";
        return partition.FindingOf(
            HistoryKinds.StaleRead,
            $"stale read: {before} when {partition.Describe(read)} began, and no later or concurrent write explains "
                + "the value that it saw.",
            witness,
            read);
    }

    /// <summary>
    /// For each call, finds the calls that completed before it began and returns the one invoked last, or -1.
    /// </summary>
    private static int[] LastToBegin(ReadOnlySpan<PartitionCall> calls)
    {
        var byEnd = new int[calls.Length];
        var ends = new int[calls.Length];
        for (var call = 0; call < calls.Length; call++)
            (byEnd[call], ends[call]) = (call, calls[call].End);
        Array.Sort(ends, byEnd);
        var last = new int[calls.Length];
        var (ended, latest) = (0, -1);
        for (var call = 0; call < calls.Length; call++)
        {
            for (; ended < ends.Length && ends[ended] < calls[call].Start; ended++)
                latest = Math.Max(latest, byEnd[ended]);
            last[call] = latest;
        }

        return last;
    }
}
