namespace Elastickv.Node.Raft;

/// <summary>Constants of one member. Times are in ticks; sizes are bytes of entry data.</summary>
public sealed record RaftConfig
{
    /// <summary>This member's id (<c>full_node_id</c>, spec §5.2); never 0.</summary>
    public required ulong Id { get; init; }

    /// <summary>Least time without a leader before a member campaigns; the actual time is drawn from [ElectionTicks, 2 × ElectionTicks).</summary>
    public int ElectionTicks { get; init; } = 10;

    /// <summary>
    /// A shortened election timeout for one bootstrap member of a new group, where there is no leader to disrupt. Null
    /// on other members.
    /// </summary>
    public int? FoundingTicks { get; init; }

    /// <summary>Time between heartbeats of a leader; less than <see cref="ElectionTicks"/>.</summary>
    public int HeartbeatTicks { get; init; } = 1;

    /// <summary>Whether a member asks if it could win before it raises the term.</summary>
    public bool PreVote { get; init; } = true;

    /// <summary>The maximum entry bytes per append message; a larger entry is sent alone.</summary>
    public long MaxBytesPerMessage { get; init; } = 1 << 20;

    /// <summary>The maximum number of unacknowledged appends per follower.</summary>
    public int MaxInflightMessages { get; init; } = 256;

    /// <summary>The maximum unacknowledged entry bytes per follower; exceeded by at most one message.</summary>
    public long MaxInflightBytes { get; init; } = 16 << 20;

    public int MaxProposalBytes { get; init; } = 16 << 20;

    /// <summary>The limit on uncommitted entry bytes, above which proposals are rejected.</summary>
    public long MaxUncommittedBytes { get; init; } = 64 << 20;

    /// <summary>The maximum committed entry bytes per <see cref="Ready"/>; a larger entry is delivered alone.</summary>
    public long MaxBytesToApply { get; init; } = 8 << 20;

    /// <summary>The limit on unconfirmed reads, above which new ones are rejected.</summary>
    public int MaxPendingReads { get; init; } = 1 << 16;

    internal void Validate()
    {
        ArgumentOutOfRangeException.ThrowIfZero(Id);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(HeartbeatTicks);
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(ElectionTicks, HeartbeatTicks);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(FoundingTicks ?? ElectionTicks);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxBytesPerMessage);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxInflightMessages);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxInflightBytes);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxProposalBytes);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxUncommittedBytes);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxBytesToApply);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(MaxPendingReads);
    }
}
