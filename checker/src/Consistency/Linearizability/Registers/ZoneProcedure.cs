using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// Checks a register with unique writes in O(n log n) time and O(n) memory, regardless of concurrency (Gibbons and
/// Korach 1997, with each compare-and-set chain as one zone).
/// </summary>
/// <remarks>
/// An indeterminate write is dropped unless its value was observed. The history is linearizable if and only if every
/// chain respects real time, no two forward zones overlap, and no backward zone lies within a forward one. See
/// <see cref="Zone"/>.
/// </remarks>
internal sealed class ZoneProcedure(OperationValue initial = default) : IProcedure
{
    public const string Name = "zones";

    public PartitionOutcome? Decide(Partition partition, SearchBudget budget)
    {
        budget.CancellationToken.ThrowIfCancellationRequested();
        if (!RegisterCalls.AreAll(partition.Calls) || ClusterTable.Gather(partition, initial) is not { } table)
            return null;
        var finding = table.Connect() ?? FindConflict(partition, table.Clusters);
        return new PartitionOutcome(finding is null ? Verdict.Valid : Verdict.Invalid, Name, finding);
    }

    private static Finding? FindConflict(Partition partition, ReadOnlySpan<Cluster> clusters)
    {
        var forward = new List<Zone>();
        var backward = new List<Zone>();
        if (ReadZones(partition, clusters, forward, backward) is { } finding)
            return finding;
        forward.Sort();
        return FindOverlap(partition, forward) ?? FindContained(partition, forward, backward);
    }

    private static Finding? ReadZones(Partition partition, ReadOnlySpan<Cluster> clusters, List<Zone> forward, List<Zone> backward)
    {
        var chains = new ChainReader(partition, clusters);
        var real = 0;
        for (var number = 0; number < clusters.Length; number++)
        {
            if (!clusters[number].IsReal)
                continue;
            real++;
            if (clusters[number].IsCas(partition))
                continue;
            if (chains.Read(number, out var zone) is { } finding)
                return finding;
            (zone.IsForward ? forward : backward).Add(zone);
        }

        // Every chain starts at a plain write or the initial value, unless it is a cycle.
        return chains.Visited < real ? ZoneFinding.Circular(partition, LastOutsideBlocks(partition, clusters)) : null;
    }

    /// <summary>
    /// Returns a compare-and-set on a cycle: the last one that took effect but cannot be traced back to a write or the
    /// initial value.
    /// </summary>
    private static int LastOutsideBlocks(Partition partition, ReadOnlySpan<Cluster> clusters)
    {
        var isOutside = Array.ConvertAll(clusters.ToArray(), cluster => cluster.IsReal);
        for (var root = 0; root < clusters.Length; root++)
        {
            if (clusters[root].IsCas(partition))
                continue;
            for (var number = root; number != Cluster.None; number = clusters[number].Successor)
                isOutside[number] = false;
        }

        return clusters[Array.LastIndexOf(isOutside, true)].Writer;
    }

    private static Finding? FindOverlap(Partition partition, List<Zone> forward)
    {
        for (var i = 1; i < forward.Count; i++)
        {
            if (forward[i - 1].Conflicts(forward[i]))
                return ZoneFinding.Conflict(partition, forward[i - 1], forward[i]);
        }

        return null;
    }

    private static Finding? FindContained(Partition partition, List<Zone> forward, List<Zone> backward)
    {
        foreach (var zone in backward)
        {
            var at = LastBeginningBefore(forward, zone.LastStart);
            if (at >= 0 && forward[at].Conflicts(zone))
                return ZoneFinding.Conflict(partition, zone, forward[at]);
        }

        return null;
    }

    private static int LastBeginningBefore(List<Zone> forward, int position)
    {
        int low = 0, high = forward.Count;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (forward[middle].FirstEnd < position)
                low = middle + 1;
            else
                high = middle;
        }

        return low - 1;
    }
}
