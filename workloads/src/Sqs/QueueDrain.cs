using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>
/// Empties a queue, for one process at a time: whoever finds it empty names everything that was deleted since the last one did. So it looks as if all had been taken at once.
/// </summary>
internal sealed class QueueDrain(QueueReceipts receipts) : IDisposable
{
    /// <summary>How long to wait for a message that somebody has and does not delete.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>More than twice as long as somebody may have it.</summary>
    private const int MostPauses = 50;

    /// <summary>A busy node ends a receive early. With so many, each partition is the first one twice.</summary>
    private const int EmptyReceives = 8;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private readonly List<string> _taken = [];

    /// <summary>Messages whose deletion was not acknowledged: they may come again.</summary>
    private readonly HashSet<string> _open = new(StringComparer.Ordinal);

    public async Task<Completion> RunAsync(IMessageQueues queues, string queue, CancellationToken cancellationToken)
    {
        if (!await _turn.WaitAsync(LongestWait, cancellationToken))
            return Completion.Failed(Failure.GivenUp, OperationValue.Nil, "another process is draining the queue");
        try
        {
            for (var pause = 0; pause < MostPauses; pause++)
            {
                while (await receipts.ReceiveAsync(queues, cancellationToken) is { IsOk: true, Text: { } message, Receipt: not null })
                    await TakeAsync(queues, message, cancellationToken);
                if (await queues.CountAsync(queue, cancellationToken) is { IsOk: true, Text: null }
                    && (queues is not MessageQueues { IsPartitioned: true }
                        || await StaysEmptyAsync(queues, cancellationToken)))
                    return new Completion(OperationType.Ok, TakeAll());
                if (!queues.IsUsable)
                    break;
                await Task.Delay(Pause, cancellationToken);
            }

            return Completion.Unknown(Failure.GivenUp, OperationValue.Nil, "the drain did not reach an empty queue");
        }
        finally
        {
            _turn.Release();
        }
    }

    public void Dispose() => _turn.Dispose();

    /// <summary>
    /// elastickv counts no messages in a partitioned queue, so only receives can show that it is empty.
    /// </summary>
    private async Task<bool> StaysEmptyAsync(IMessageQueues queues, CancellationToken cancellationToken)
    {
        for (var i = 0; i < EmptyReceives; i++)
        {
            if (receipts.MayHideMessages()
                || await receipts.ReceiveAsync(queues, cancellationToken) is not { IsOk: true } answer)
                return false;
            if (answer is { Text: { } message, Receipt: not null })
            {
                await TakeAsync(queues, message, cancellationToken);
                return false;
            }
        }

        return true;
    }

    private async Task TakeAsync(IMessageQueues queues, string message, CancellationToken cancellationToken)
    {
        if (_open.Add(message))
            _taken.Add(message);
        if ((await receipts.DeleteAsync(queues, message, cancellationToken)).IsOk)
            _open.Remove(message);
    }

    private OperationValue TakeAll()
    {
        ImmutableArray<OperationValue> taken = [.. _taken.Select(OperationValue.Of)];
        _taken.Clear();
        _open.Clear();
        return OperationValue.Of(taken.AsSpan());
    }
}
