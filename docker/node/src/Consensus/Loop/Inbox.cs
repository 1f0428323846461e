namespace Elastickv.Node.Consensus.Loop;

/// <summary>A bounded multi-producer FIFO queue that a single consumer drains in batches.</summary>
internal sealed class Inbox<T>(int limit)
{
    // A monitor, not a Lock: the reader waits on it.
    private readonly object _monitor = new();
    private List<T> _items = [];
    private bool _closed;

    public bool TryPost(T item) => TryPost(item, limit);

    /// <summary>
    /// Enqueues an item even if the inbox is full, but not if closed. Use only for items that cannot accumulate.
    /// </summary>
    public void Post(T item) => TryPost(item, int.MaxValue);

    /// <summary>
    /// Waits up to <paramref name="timeout"/> for an item, then returns all items. Reuses <paramref name="taken"/> as
    /// the next buffer.
    /// </summary>
    public List<T> Take(List<T> taken, TimeSpan timeout)
    {
        taken.Clear();
        lock (_monitor)
        {
            if (_items.Count == 0 && timeout > TimeSpan.Zero)
                Monitor.Wait(_monitor, timeout);
            (_items, taken) = (taken, _items);
            return taken;
        }
    }

    /// <summary>Stops accepting items and returns those still queued.</summary>
    public List<T> Close()
    {
        lock (_monitor)
        {
            _closed = true;
            var rest = _items;
            _items = [];
            return rest;
        }
    }

    private bool TryPost(T item, int most)
    {
        lock (_monitor)
        {
            if (_closed || _items.Count >= most)
                return false;
            _items.Add(item);
            if (_items.Count == 1)
                Monitor.Pulse(_monitor);
            return true;
        }
    }
}
