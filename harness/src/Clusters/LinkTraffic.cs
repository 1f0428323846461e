namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>The cumulative traffic counters of one directed link.</summary>
/// <param name="Forwarded">Bytes delivered.</param>
/// <param name="Blocked">
/// Bytes held back by a cut, which show that a partition had an effect. Excludes bytes still in the sender's socket.
/// </param>
/// <param name="Held">Connections that were opened during a cut and had to wait.</param>
/// <param name="Reset">Connections that were reset by a fault.</param>
internal sealed record LinkTraffic(string From, string To, long Forwarded, long Blocked, long Held, long Reset)
{
    /// <summary>Packets dropped by a packet filter; 0 for drivers that proxy streams.</summary>
    public long DroppedPackets { get; init; }

    /// <summary>Bytes affected by a delay or rate limit. Null if the driver cannot count them.</summary>
    public long? Delayed { get; init; }

    /// <summary>Packets that were delivered twice. Null if the driver cannot count them.</summary>
    public long? Duplicated { get; init; }
}
