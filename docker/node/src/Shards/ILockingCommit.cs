using Elastickv.Node.Replicated;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>An alternative commit protocol for a <see cref="Coordinator"/> that locks each row.</summary>
internal interface ILockingCommit
{
    /// <summary>Commits with row locks. Returns whether it committed, or null to use the normal protocol.</summary>
    Task<bool?> TryCommitAsync(
        Request request, SortedDictionary<ulong, ShardPart> parts, CancellationToken cancellationToken);

    /// <summary>Delays a request that hit a locked row, or throws after too many attempts.</summary>
    Task BackOffAsync(ByteString row, int attempts, CancellationToken cancellationToken);

    /// <summary>Makes one pass at resolving the row locks that a transaction coordinator left behind.</summary>
    Task ResolveAsync(CancellationToken cancellationToken);
}
