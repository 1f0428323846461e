using Elastickv.Node.Replicated;

namespace Elastickv.Node.Shards;

/// <summary>
/// Runs one coordinator's conflicting transactions in arrival order. This only reduces retries, since each Raft group
/// still checks for conflicts. Thread-safe.
/// </summary>
internal sealed class TransactionQueue
{
    private readonly Lock _lock = new();
    private readonly List<Ticket> _tickets = [];

    public Ticket Join()
    {
        var ticket = new Ticket(this);
        lock (_lock)
            _tickets.Add(ticket);
        return ticket;
    }

    /// <summary>Whether this coordinator is still working on a transaction.</summary>
    public bool Holds(string transaction)
    {
        lock (_lock)
            return _tickets.Exists(ticket => ticket.Parts.Values.Any(part => part.Transaction == transaction));
    }

    internal sealed class Ticket(TransactionQueue queue) : IDisposable
    {
        private readonly TaskCompletionSource _left = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public IReadOnlyDictionary<ulong, ShardPart> Parts { get; private set; } = new Dictionary<ulong, ShardPart>();

        /// <summary>
        /// Claims the parts' rows. Returns a task that completes when the preceding conflicting transaction ends, or
        /// null.
        /// </summary>
        public Task? Claim(IReadOnlyDictionary<ulong, ShardPart> parts)
        {
            lock (queue._lock)
            {
                Parts = parts;
                return queue._tickets.TakeWhile(other => other != this).LastOrDefault(Conflicts)?._left.Task;
            }
        }

        public void Dispose()
        {
            lock (queue._lock)
                queue._tickets.Remove(this);
            _left.SetResult();
        }

        private bool Conflicts(Ticket other) =>
            Parts.Any(
                own => other.Parts.TryGetValue(own.Key, out var theirs) && ShardRules.Conflict(own.Value, theirs));
    }
}
