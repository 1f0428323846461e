using Elastickv.Node.Consensus;
using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Shards;

/// <summary>A transaction coordinator's handle to one Raft group, whichever node leads it.</summary>
internal interface IShard
{
    ulong Id { get; }

    /// <summary>This node's replica.</summary>
    MvccStore Store { get; }

    bool LeadsHere { get; }

    /// <summary>Waits until the replica holds everything that was committed before the call.</summary>
    /// <exception cref="NotLeaderException">The leader is unknown or did not answer.</exception>
    Task FenceAsync(CancellationToken cancellationToken);

    /// <summary>Replicates a transaction step, such as a prepare or commit, and returns whether it succeeded.</summary>
    /// <inheritdoc cref="FenceAsync"/>
    Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken);
}
