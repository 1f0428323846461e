namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>A node's cumulative packet filter counters for one peer.</summary>
internal sealed class LinkCounts
{
    private FilterCounts _arrivedBefore;
    private FilterCounts _arrived;
    private FilterCounts _droppedBefore;
    private FilterCounts _droppedNow;

    /// <summary>Connections that were ended by force.</summary>
    public long Reset { get; set; }

    /// <summary>Bytes to the other node that passed a delay or a rate limit.</summary>
    public long Delayed { get; set; }

    /// <summary>Packets to the other node that were sent twice.</summary>
    public long Duplicated { get; set; }

    /// <param name="arrived">The total received from the peer.</param>
    /// <param name="dropped">The drops since the chain was last replaced.</param>
    /// <param name="replaced">Whether the chain is being replaced now.</param>
    public void Read(FilterCounts arrived, FilterCounts dropped, bool replaced)
    {
        _arrived = arrived;
        _droppedBefore = replaced ? _droppedBefore + dropped : _droppedBefore;
        _droppedNow = replaced ? default : dropped;
    }

    /// <summary>Carries the totals over when the kernel's counters restart from zero.</summary>
    public void Restart()
    {
        _arrivedBefore += _arrived;
        _droppedBefore += _droppedNow;
        (_arrived, _droppedNow) = (default, default);
    }

    public LinkTraffic Traffic(string from, string to)
    {
        var dropped = _droppedBefore + _droppedNow;
        return new LinkTraffic(from, to, (_arrivedBefore + _arrived - dropped).Bytes, dropped.Bytes, Held: 0, Reset) { DroppedPackets = dropped.Packets };
    }
}
