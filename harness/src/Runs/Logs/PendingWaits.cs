using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>Tracks a run's current waits for the progress display. Thread-safe.</summary>
internal sealed class PendingWaits
{
    private readonly ConcurrentDictionary<Wait, string> _pending = new();

    public ImmutableArray<string> Current => [.. _pending.Values.Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Lists a wait until the result is disposed.</summary>
    /// <param name="what">A phrase that follows "waiting for".</param>
    public IDisposable Begin(string what)
    {
        var wait = new Wait(this);
        _pending[wait] = what;
        return wait;
    }

    private sealed class Wait(PendingWaits owner) : IDisposable
    {
        public void Dispose() => owner._pending.TryRemove(this, out _);
    }
}
