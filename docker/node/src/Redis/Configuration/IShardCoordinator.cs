using Elastickv.Node.Consensus;

namespace Elastickv.Node.Redis.Configuration;

/// <summary>Carries out requests on a node whose rows are spread over several Raft groups.</summary>
internal interface IShardCoordinator
{
    /// <summary>The group that holds a Redis key.</summary>
    ulong GroupOfKey(ReadOnlySpan<byte> key);

    /// <summary>Executes a request atomically, whichever groups it uses, and returns its reply in RESP2.</summary>
    /// <exception cref="NotLeaderException">A group has no leader that answers.</exception>
    /// <exception cref="OperationCanceledException">Time ran out; the request may still take effect.</exception>
    Task<ReadOnlyMemory<byte>> ExecuteAsync(Replicated.Request request, CancellationToken cancellationToken);
}
