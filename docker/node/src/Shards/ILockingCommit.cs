using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>Another way for a <see cref="Coordinator"/> to commit, with a lock on each row.</summary>
internal interface ILockingCommit
{
    /// <summary>Whether the parts have committed; null to have them committed as usual.</summary>
    Task<bool?> TryCommitAsync(
        Request request, SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken);

    /// <summary>Pauses a request that has met a locked row so many times, or fails it.</summary>
    Task BackOffAsync(ByteString row, int attempts, CancellationToken cancellationToken);

    /// <summary>Takes a step towards resolving the locks that a coordinator has left.</summary>
    Task ResolveAsync(CancellationToken cancellationToken);
}
