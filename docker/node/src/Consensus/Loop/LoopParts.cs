using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Consensus.Proposals;
using Elastickv.Node.Guards;
using Elastickv.Node.Logging;
using Elastickv.Node.Raft;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Consensus.Loop;

internal sealed record LoopParts
{
    public required RaftCore Core { get; init; }

    public required WriteAheadLog Wal { get; init; }

    /// <summary>
    /// Whether a new commit index stays in memory until the next entry or vote is written, so that a kill can lose it.
    /// </summary>
    public bool BuffersCommit { get; init; }

    public required ReplicatedState State { get; init; }

    public required SnapshotKeeper Snapshots { get; init; }

    public required SnapshotDirectory SnapshotFiles { get; init; }

    public required Proposer Proposer { get; init; }

    public required HybridLogicalClock Clock { get; init; }

    /// <summary>The leader lease, during which reads skip ReadIndex.</summary>
    public required LeaderLease Lease { get; init; }

    public required TimeProvider Time { get; init; }

    public required StatusBoard Status { get; init; }

    public required MembershipRequests Membership { get; init; }

    /// <summary>The re-encryption steps; null if encryption is disabled.</summary>
    public required RewriteSteps? Rewrite { get; init; }

    /// <summary>Null if encryption is disabled, and in a group that does not change the keys.</summary>
    public PastEpochs? PastEpochs { get; init; }

    public required VersionCollector Collector { get; init; }

    public required NodeLog Log { get; init; }

    /// <summary>Called whenever the loop has processed all pending work.</summary>
    public required Action Settled { get; init; }

    /// <summary>Called after the core has taken a message of a peer.</summary>
    public Action<Message> Stepped { get; init; } = _ => { };

    public required LoopFilters Filters { get; init; }

    /// <summary>The peer transport. Null during startup replay, and set before the loop runs.</summary>
    public IPeerTransport? Transport { get; set; }
}
