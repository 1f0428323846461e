using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Shrinks a non-linearizable history to a small counterexample, using only removals that cannot create a violation. It
/// may remove read-only calls. It may also remove all calls on a register value, unless a remaining compare-and-set
/// expects that value.
/// </summary>
/// <param name="isInvalid">Whether a partition is certainly not linearizable.</param>
/// <param name="isOver">Returns true to stop shrinking.</param>
internal sealed class CoreFinder(Func<Partition, bool> isInvalid, Func<Call, bool> isReadOnly, Func<bool> isOver)
{
    /// <summary>
    /// Removes all calls on register values that the violation does not need. Other models are left unchanged.
    /// </summary>
    public Partition WithoutValues(Partition partition)
    {
        if (!RegisterCalls.AreAll(partition.Calls))
            return partition;
        var values = new HashSet<OperationValue>();
        foreach (ref readonly var call in partition.Calls)
            values.Add(RegisterCalls.ValueAfter(call));
        var needed = Minimiser.Minimise(values.ToList(), some => Keep(partition, values, [.. some]) is { } rest && isInvalid(rest), isOver);
        return Keep(partition, values, [.. needed])!;
    }

    /// <summary>
    /// Keeps only the calls on the given values. Returns null if a kept compare-and-set expects a removed value.
    /// </summary>
    private static Partition? Keep(Partition partition, HashSet<OperationValue> all, HashSet<OperationValue> values)
    {
        var kept = new List<PartitionCall>();
        foreach (ref readonly var call in partition.Calls)
        {
            if (!values.Contains(RegisterCalls.ValueAfter(call)))
                continue;
            if (call.Function == FunctionCode.Cas && CasPair.Of(call.Value).Old is var old && all.Contains(old) && !values.Contains(old))
                return null;
            kept.Add(call);
        }

        return partition.With(kept.ToArray());
    }

    /// <summary>Removes the read-only calls that the violation does not need.</summary>
    /// <param name="end">The completion position of the violating call, which is always kept.</param>
    public Partition WithoutReads(Partition partition, int end)
    {
        var reads = Enumerable.Range(0, partition.Count).Where(call => partition.Calls[call].End != end && isReadOnly(partition.Full(call))).ToList();
        var all = reads.ToHashSet();
        var needed = Minimiser.Minimise(reads, some => isInvalid(Without(partition, all.Except(some).ToHashSet())), isOver);
        return Without(partition, all.Except(needed).ToHashSet());
    }

    private static Partition Without(Partition partition, HashSet<int> calls)
    {
        var kept = new List<PartitionCall>(partition.Count);
        for (var call = 0; call < partition.Count; call++)
        {
            if (!calls.Contains(call))
                kept.Add(partition.Calls[call]);
        }

        return partition.With(kept.ToArray());
    }
}
