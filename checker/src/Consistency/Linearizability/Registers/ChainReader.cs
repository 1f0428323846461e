using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// Walks a chain of register values, each replacing the last by compare-and-set, and checks their order against real
/// time. No other write can fall inside the chain, so it is treated as one interval.
/// </summary>
internal ref struct ChainReader(Partition partition, ReadOnlySpan<Cluster> clusters)
{
    private readonly ReadOnlySpan<PartitionCall> _calls = partition.Calls;
    private readonly ReadOnlySpan<Cluster> _clusters = clusters;
    private int _firstEnd;
    private int _firstToEnd;
    private int _lastStart;
    private int _lastToStart;

    /// <summary>The number of register values visited so far, across all chains.</summary>
    public int Visited { get; private set; }

    /// <summary>
    /// Computes the zone (earliest completion and latest invocation) of the compare-and-set chain that starts at
    /// <c>root</c>. Returns a finding if the chain contradicts real-time order.
    /// </summary>
    public Finding? Read(int root, out Zone zone)
    {
        (_firstEnd, _firstToEnd, _lastStart, _lastToStart) = (Call.Never, -1, -1, -1);
        if (root == ClusterTable.Initial)
            _firstEnd = -1;
        Finding? finding = null;
        for (var number = root; number >= 0 && finding is null; number = _clusters[number].Successor)
        {
            Visited++;
            ref readonly var cluster = ref _clusters[number];
            if (cluster.Writer >= 0)
                finding = Add(cluster.Writer, cluster.Writer);
            if (finding is null && cluster.FirstRead >= 0)
                finding = Add(cluster.FirstRead, cluster.LastRead);
        }

        zone = new Zone(_firstEnd, _lastStart, _firstToEnd, _lastToStart);
        return finding;
    }

    private Finding? Add(int firstToEnd, int lastToStart)
    {
        var end = _calls[firstToEnd].End;
        if (end < _lastStart)
            return ZoneFinding.OutOfOrder(partition, _lastToStart, firstToEnd);
        if (end < _firstEnd)
            (_firstEnd, _firstToEnd) = (end, firstToEnd);
        var start = _calls[lastToStart].Start;
        if (start > _lastStart)
            (_lastStart, _lastToStart) = (start, lastToStart);
        return null;
    }
}
