using System.Collections.Concurrent;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Runs a repeating background action per node until it is stopped.</summary>
internal sealed class Repetitions
{
    private readonly ConcurrentDictionary<string, (CancellationTokenSource Over, Task Work)> _running = new(StringComparer.Ordinal);

    /// <param name="act">The action, given its zero-based iteration number.</param>
    /// <param name="pause">The delay between iterations.</param>
    public void Begin(string node, Func<int, Task> act, TimeSpan pause, TimeProvider time)
    {
        var over = new CancellationTokenSource();
        _running[node] = (over, RepeatAsync(act, pause, time, over.Token));
    }

    /// <summary>Stops a node's repeating action, if any, and waits for it to finish.</summary>
    public async Task EndAsync(string node)
    {
        if (!_running.TryRemove(node, out var running))
            return;
        await running.Over.CancelAsync();
        await running.Work;
        running.Over.Dispose();
    }

    private static async Task RepeatAsync(Func<int, Task> act, TimeSpan pause, TimeProvider time, CancellationToken over)
    {
        for (var times = 0; !over.IsCancellationRequested; times++)
        {
            await act(times);
            await Task.Delay(pause, time, over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
