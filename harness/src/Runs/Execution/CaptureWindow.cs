namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Tracks the disk captures made between one fault's injection and its healing.</summary>
internal sealed class CaptureWindow : IDisposable
{
    private readonly Lock _lock = new();
    private readonly List<Task> _captures = [];
    private readonly CancellationTokenSource _givenUp = new();
    private bool _closed;

    /// <summary>Starts a cancellable capture. Returns false if the window is closed.</summary>
    public bool TryBegin(Func<CancellationToken, Task> capture, out Task running)
    {
        lock (_lock)
        {
            running = _closed ? Task.CompletedTask : Task.Run(() => capture(_givenUp.Token));
            _captures.Add(running);
            return !_closed;
        }
    }

    /// <summary>
    /// Rejects new captures and waits for the running ones, cancelling them after <paramref name="grace"/> or on
    /// <c>abandon</c>.
    /// </summary>
    public async Task CloseAsync(TimeSpan grace, TimeProvider time, CancellationToken abandon)
    {
        Task all;
        lock (_lock)
        {
            _closed = true;
            all = Task.WhenAll(_captures);
        }

        await Task.WhenAny(all, Task.Delay(grace, time, abandon));
        await _givenUp.CancelAsync();
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => _givenUp.Dispose();
}
