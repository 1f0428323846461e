using Elastickv.Node.Consensus;
using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Transport.Rpc;
using Grpc.Core;

namespace Elastickv.Node.Shards;

/// <summary>Uses a group directly while this node leads it, and through its leader's gRPC port otherwise.</summary>
internal sealed class Shard(ulong id, MvccStore store, IConsensus group, ShardLeaderCalls local, RpcClient rpc) : IShard
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private volatile TaskCompletionSource _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _announced;
    private volatile bool _lastCallFailed;

    public ulong Id => id;

    public MvccStore Store => store;

    public bool LeadsHere => group.Status.IsLeader;

    /// <summary>Wakes tasks waiting for the applied index to advance. Called on the Raft loop's thread.</summary>
    public void Settled()
    {
        if (_announced == group.Status.AppliedIndex)
            return;
        _announced = group.Status.AppliedIndex;
        var waiting = _progress;
        _progress = new(TaskCreationOptions.RunContinuationsAsynchronously);
        waiting.SetResult();
    }

    public async Task FenceAsync(CancellationToken cancellationToken)
    {
        if (LeadsHere)
        {
            if (!group.HoldsLease)
                await local.FenceAsync(cancellationToken);
            return;
        }

        var reply = await CallAsync(
            (leader, options) => leader.FenceAsync(new FenceRequest(), options), writes: false, cancellationToken);
        if (!await CatchUpAsync(reply.Index, cancellationToken))
            throw new NotLeaderException($"this replica of group {id} is behind", mayHaveHappened: false);
    }

    public async Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken)
    {
        if (LeadsHere)
            return (await local.ProposeAsync(step, cancellationToken)).Succeeded;

        // Probe with a read first: its failure is definite, whereas a write's is indeterminate.
        if (_lastCallFailed)
            await FenceAsync(cancellationToken);
        var reply =
            await CallAsync((leader, options) => leader.ProposeAsync(step, options), writes: true, cancellationToken);
        await CatchUpAsync(reply.Index, cancellationToken);
        return reply.Succeeded;
    }

    private async Task<ShardReply> CallAsync(
        Func<ShardLeader.ShardLeaderClient, CallOptions, AsyncUnaryCall<ShardReply>> method,
        bool writes,
        CancellationToken cancellationToken)
    {
        var leader =
            group.Status.LeaderAddress ?? throw new NotLeaderException("leader not found", mayHaveHappened: false);
        try
        {
            var reply = await rpc.CallAsync(
                leader, (calls, options) => method(new(calls), options), CallTimeout, cancellationToken);
            _lastCallFailed = false;
            return reply;
        }
        catch (Transport.Rpc.RpcException e)
        {
            _lastCallFailed = true;
            throw new NotLeaderException($"group {id}: {e.Message}", writes && e.Code != RpcCode.FailedPrecondition);
        }
    }

    /// <summary>Waits for the local replica to apply an index. Returns false on timeout.</summary>
    private async Task<bool> CatchUpAsync(ulong index, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(CallTimeout);
        while (_progress is var progress && group.Status.AppliedIndex < index)
        {
            if (timeout.IsCancellationRequested)
                return false;
            await progress.Task.WaitAsync(Poll, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return true;
    }
}
