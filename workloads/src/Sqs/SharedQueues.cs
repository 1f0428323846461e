using System.Collections.Concurrent;

namespace Elastickv.Jepsen.Workloads.Sqs;

internal sealed class SharedQueues : IDisposable
{
    private readonly ConcurrentDictionary<string, QueueReceipts> _receipts = new(StringComparer.Ordinal);

    /// <summary>The URLs of the queues that any client has created, by name.</summary>
    public ConcurrentDictionary<string, string> Addresses { get; } = new(StringComparer.Ordinal);

    /// <summary>The last receipt of each message that was received, by its body.</summary>
    public ConcurrentDictionary<string, string> Receipts { get; } = new(StringComparer.Ordinal);

    internal ConcurrentDictionary<string, QueueDrain> Drains { get; } = new(StringComparer.Ordinal);

    public void Dispose()
    {
        foreach (var drain in Drains.Values)
            drain.Dispose();
    }

    internal QueueReceipts ReceiptsOf(string queue) => _receipts.GetOrAdd(queue, name => new QueueReceipts(name, TimeProvider.System));
}
