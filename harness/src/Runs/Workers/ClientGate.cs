using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Workers;

/// <summary>A gate that workers pass before each operation, used to pause a node's clients. Thread-safe.</summary>
internal sealed class ClientGate : IClientGate
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _holds = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, long> _timesHeld = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _open = new(StringComparer.Ordinal);
    private TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal LongWaits LongWaits { get; } = new();

    public void Hold(ImmutableArray<string> nodes)
    {
        lock (_lock)
        {
            foreach (var node in nodes)
                _holds[node] = _holds.GetValueOrDefault(node) + 1;
        }
    }

    public void Release(ImmutableArray<string> nodes)
    {
        lock (_lock)
        {
            foreach (var node in nodes)
                _holds[node] = Math.Max(0, _holds.GetValueOrDefault(node) - 1);
            _released.SetResult();
            _released = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>How often a worker of this node found the gate closed and had to wait.</summary>
    public long TimesHeld(string node) => _timesHeld.GetValueOrDefault(node);

    /// <summary>Waits as long as the clients of this node are held.</summary>
    public async Task PassAsync(string node, CancellationToken cancellationToken)
    {
        while (IsHeld(node, out var released))
        {
            _timesHeld.AddOrUpdate(node, 1, (_, times) => times + 1);
            await released.WaitAsync(cancellationToken);
        }
    }

    public int CountOpenRequests(string node)
    {
        lock (_lock)
            return _open.GetValueOrDefault(node);
    }

    /// <summary>Passes the gate and sends a request, which counts as open until it ends.</summary>
    internal async Task<T> SendAsync<T>(string node, Func<Task<T>> send, CancellationToken cancellationToken)
    {
        while (!TryOpen(node))
            await PassAsync(node, cancellationToken);
        try
        {
            return await send();
        }
        finally
        {
            lock (_lock)
                _open[node]--;
        }
    }

    private bool TryOpen(string node)
    {
        lock (_lock)
        {
            if (_holds.GetValueOrDefault(node) > 0)
                return false;
            _open[node] = _open.GetValueOrDefault(node) + 1;
            return true;
        }
    }

    /// <param name="released">Completes at the next release.</param>
    private bool IsHeld(string node, out Task released)
    {
        lock (_lock)
        {
            released = _released.Task;
            return _holds.GetValueOrDefault(node) > 0;
        }
    }
}
