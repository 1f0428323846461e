using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Sets;

/// <summary>
/// Checks a grow-only set with unique adds, in time linear in the elements read, plus sorting. Each read must contain
/// every smaller read, which orders the calls. The history is linearizable if and only if that order respects real
/// time.
/// </summary>
internal sealed class GrowingSetProcedure : IProcedure
{
    public const string Name = "set-chain";

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        budget.CancellationToken.ThrowIfCancellationRequested();
        if (SetChain.Gather(partition) is not { } chain)
            return null;
        var finding = chain.Link() ?? FindDisorder(partition, chain.CallsByStep());
        return new PartitionOutcome(finding is null ? Verdict.Valid : Verdict.Invalid, Name, finding);
    }

    /// <summary>Finds two calls whose real-time order contradicts the order that the set's growth requires.</summary>
    private static Finding? FindDisorder(Partition partition, List<(int Step, int Call)> calls)
    {
        var (firstOfLater, firstOfStep) = (-1, -1);
        for (var i = calls.Count - 1; i >= 0; i--)
        {
            var (step, call) = calls[i];
            if (i + 1 < calls.Count && calls[i + 1].Step != step)
                firstOfLater = FirstToEnd(partition, firstOfLater, firstOfStep);
            if (firstOfLater >= 0 && partition.Calls[firstOfLater].End < partition.Calls[call].Start)
                return SetFinding.Disorder(partition, firstOfLater, call);
            firstOfStep = FirstToEnd(partition, firstOfStep, call);
        }

        return null;
    }

    private static int FirstToEnd(Partition partition, int one, int other) =>
        one < 0 || partition.Calls[other].End < partition.Calls[one].End ? other : one;
}
