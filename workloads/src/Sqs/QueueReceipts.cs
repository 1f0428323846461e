using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Sqs;

/// <summary>
/// Receives and deletes the messages of one queue for all clients. SQS acknowledges a deletion with a receipt that a
/// later receive has replaced, and keeps the message. So a deletion counts as done only if no receive can have replaced
/// its receipt; otherwise its outcome is unknown. Thread-safe.
/// </summary>
internal sealed class QueueReceipts(string queue, TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, Receipt> _receipts = new(StringComparer.Ordinal);
    private readonly HashSet<Task> _openReceives = [];
    private readonly HashSet<Receipt> _used = [];

    /// <summary>
    /// The end timestamp of the last receive with an unknown outcome, which may have hidden a message or may still do
    /// so.
    /// </summary>
    private long? _lostAt;

    /// <summary>
    /// Whether a message that was received and not deleted may still be within its visibility timeout.
    /// </summary>
    public bool MayHideMessages()
    {
        lock (_lock)
        {
            var last = _receipts.Values.Except(_used).Select(receipt => (long?)receipt.End).Append(_lostAt).Max();
            return _openReceives.Count > 0
                || (last is { } end && time.GetElapsedTime(end) <= MessageVisibility.Promised);
        }
    }

    public async Task<MessageAnswer> ReceiveAsync(IMessageQueues queues, CancellationToken cancellationToken)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var start = time.GetTimestamp();
        lock (_lock)
            _openReceives.Add(done.Task);
        try
        {
            var answer = await queues.ReceiveAsync(queue, cancellationToken);
            Record(answer, start);
            return answer;
        }
        finally
        {
            lock (_lock)
                _openReceives.Remove(done.Task);
            done.SetResult();
        }
    }

    /// <summary>Deletes a message that was received, by its latest receipt.</summary>
    public async Task<MessageAnswer> DeleteAsync(IMessageQueues queues, string message, CancellationToken cancellationToken)
    {
        Receipt receipt;
        lock (_lock)
            receipt = _receipts[message];
        var answer = await queues.DeleteAsync(queue, receipt.Handle, cancellationToken);
        if (!answer.IsOk)
            return answer;
        var wasHidden = time.GetElapsedTime(receipt.Start) < MessageVisibility.Promised;
        Task[] rivals;
        lock (_lock)
            rivals = [.. _openReceives];
        await Task.WhenAll(rivals).WaitAsync(cancellationToken);
        lock (_lock)
        {
            if (receipt.IsLatest)
                _used.Add(receipt);
            var noneWasLost = _lostAt is null || (_lostAt < receipt.Start && wasHidden);
            return receipt.IsLatest && noneWasLost && ReferenceEquals(_receipts[message], receipt)
                ? answer
                : new(OperationType.Info, "DELETE was acknowledged, but its receipt may have been replaced", null)
                {
                    Failure = Failure.GivenUp,
                };
        }
    }

    private void Record(MessageAnswer answer, long start)
    {
        lock (_lock)
        {
            var end = time.GetTimestamp();
            if (answer is { IsOk: true, Text: { } message, Receipt: { } handle })
                _receipts[message] = new Receipt(handle, start, end, !_receipts.TryGetValue(message, out var other) || other.End <= start);
            else if (!answer.IsOk && !answer.Failure.IsUnsent())
                _lostAt = end;
        }
    }

    /// <summary>
    /// A receipt handle with the timestamps of its receive. <c>IsLatest</c> is false if an overlapping receive returned
    /// the same message.
    /// </summary>
    private sealed record Receipt(string Handle, long Start, long End, bool IsLatest);
}
