using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// Finds stale reads of a register whose values may repeat, without a search: before a read began, a call was over that left or saw another
/// value, and nothing that can have taken effect between the two brings the read's value back. Decides nothing else. Takes time linear in the
/// calls, times those that run at once.
/// </summary>
/// <param name="initial">What the register begins as.</param>
internal sealed class StaleProcedure(OperationValue initial) : IProcedure
{
    public const string Name = "stale-values";

    /// <summary>How many calls are looked at for each call, on average, before this is no quick way any more.</summary>
    private const long LooksACall = 2_000;

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        var calls = partition.Calls;
        if (!RegisterCalls.AreAll(calls))
            return null;
        var between = new CallsBetween(calls);
        var witnesses = LastToBegin(calls);
        for (var read = 0; read < calls.Length && between.Looks <= LooksACall * calls.Length; read++)
        {
            if (read % 1024 == 0)
                budget.CancellationToken.ThrowIfCancellationRequested();
            if (!calls[read].IsOk || calls[read].Function == FunctionCode.Write)
                continue;
            var witness = witnesses[read];
            var before = witness < 0 ? initial : RegisterCalls.Left(calls[witness]);
            if (!between.CanBring(before, RegisterCalls.Seen(calls[read]), witness, read))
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

    /// <summary>For each call that of those over before it which began last, or -1.</summary>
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
