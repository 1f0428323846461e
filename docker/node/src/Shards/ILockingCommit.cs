using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>Another way for a <see cref="Coordinator"/> to commit, with a lock on each row.</summary>
internal interface ILockingCommit
{
    /// <summary>Commits with row locks. Returns whether it committed, or null to use the normal protocol.</summary>
    Task<bool?> TryCommitAsync(
        Request request, SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken);

    /// <summary>Delays a request that hit a locked row, or throws after too many attempts.</summary>
    Task BackOffAsync(ByteString row, int attempts, CancellationToken cancellationToken);

    /// <summary>Takes a step towards resolving the locks that a coordinator has left.</summary>
    Task ResolveAsync(CancellationToken cancellationToken);
}
