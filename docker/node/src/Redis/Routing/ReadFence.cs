using Elastickv.Node.Consensus;
using Elastickv.Node.Redis.Metrics;

namespace Elastickv.Node.Redis.Routing;

/// <summary>
/// Batches reads into shared ReadIndex rounds. Reads that arrive during a round wait for the next, since a fence must
/// start after the read. Thread-safe.
/// </summary>
internal sealed class ReadFence(IConsensus consensus, RedisMetrics metrics, TimeSpan limit)
{
    private readonly Lock _lock = new();
    private List<FenceWaiter> _waiting = [];
    private List<FenceWaiter> _spare = [];
    private bool _isRunning;

    /// <summary>Waits until a local read is linearizable.</summary>
    /// <exception cref="NotLeaderException">This node does not lead.</exception>
    /// <exception cref="OperationCanceledException">No quorum answered in time.</exception>
    public ValueTask WaitAsync(FenceWaiter waiter)
    {
        if (consensus.HoldsLease)
        {
            metrics.CountLeaseRead();
            return ValueTask.CompletedTask;
        }

        ValueTask task = waiter.Start();
        lock (_lock)
        {
            _waiting.Add(waiter);
            if (_isRunning)
                return task;
            _isRunning = true;
        }

        _ = RunAsync();
        return task;
    }

    private async Task RunAsync()
    {
        while (TakeWaiting() is { } batch)
        {
            Exception? failure = await FenceAsync();
            if (failure is null)
                metrics.CountFencedReads(batch.Count);
            // On this thread, one read after the other: clients that are answered and ask again join the next fence together.
            foreach (FenceWaiter waiter in batch)
                waiter.Complete(failure);
            batch.Clear();
            _spare = batch;
        }
    }

    private List<FenceWaiter>? TakeWaiting()
    {
        lock (_lock)
        {
            if (_waiting.Count == 0)
            {
                _isRunning = false;
                return null;
            }

            List<FenceWaiter> taken = _waiting;
            _waiting = Interlocked.Exchange(ref _spare, null!) ?? [];
            return taken;
        }
    }

    private async Task<Exception?> FenceAsync()
    {
        using var deadline = new CancellationTokenSource(limit);
        try
        {
            await consensus.ReadFenceAsync(deadline.Token);
            return null;
        }
        catch (Exception e)
        {
            return e;
        }
    }
}
