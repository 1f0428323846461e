using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>
/// Drains a queue, one client at a time. The drain that finds the queue empty reports all messages removed since the
/// last successful drain, so they appear in the history as one operation.
/// </summary>
internal sealed class QueueDrain(QueueReceipts receipts) : IDisposable
{
    /// <summary>The polling interval while undeleted messages are in flight.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The maximum number of polls, which together last more than twice the visibility timeout.</summary>
    private const int MaxPolls = 50;

    /// <summary>
    /// The consecutive empty receives after which a partitioned queue counts as drained. A busy node may scan only its
    /// first partitions, so each partition gets two turns at being first.
    /// </summary>
    private const int EmptyReceives = 8;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(10);

    private readonly SemaphoreSlim _turn = new(1);
    private readonly List<string> _taken = [];

    /// <summary>The messages whose deletion was not acknowledged, and which may be redelivered.</summary>
    private readonly HashSet<string> _open = new(StringComparer.Ordinal);

    public async Task<Completion> RunAsync(IMessageQueues queues, string queue, CancellationToken cancellationToken)
    {
        if (!await _turn.WaitAsync(LongestWait, cancellationToken))
            return Completion.Failed(Failure.GivenUp, OperationValue.Nil, "another process is draining the queue");
        try
        {
            for (var pause = 0; pause < MaxPolls; pause++)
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
    /// Checks that repeated receives return nothing. This is needed because elastickv does not count the messages of
    /// partitioned queues.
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
