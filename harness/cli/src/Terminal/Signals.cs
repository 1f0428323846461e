using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>
/// Turns SIGINT, SIGTERM and SIGHUP into staged cancellation. The first signal requests a graceful stop. If
/// <see cref="OnSignal"/> is set, the second aborts and the third terminates the process; otherwise the second terminates
/// it.
/// </summary>
internal sealed class Signals : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _abandon = new();
    private readonly List<PosixSignalRegistration> _registrations;
    private readonly CancellationTokenRegistration _end;
    private readonly Lock _lock = new();
    private int _count;

    public Signals()
    {
        _registrations =
        [
            .. new[] { PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP }
                .Select(signal => PosixSignalRegistration.Create(signal, context => context.Cancel = HandleSignal())),
        ];
    }

    /// <summary>
    /// Creates an instance for a nested run, which <c>end</c> aborts immediately and silently. It handles no OS
    /// signals.
    /// </summary>
    public Signals(CancellationToken end)
    {
        _registrations = [];
        _end = end.Register(Abort);
    }

    /// <summary>A token cancelled by the first signal, to stop gracefully.</summary>
    public CancellationToken Stop => _stop.Token;

    /// <summary>A token cancelled by the second signal, to abort.</summary>
    public CancellationToken Abandon => _abandon.Token;

    /// <summary>
    /// The callback that acknowledges a signal, passed true for the second; null for commands that stop immediately.
    /// </summary>
    public Action<bool>? OnSignal { get; set; }

    /// <summary>Ends all work at once and silently.</summary>
    public void Abort()
    {
        _stop.Cancel();
        _abandon.Cancel();
    }

    /// <summary>Handles one signal. Returns false if the process should terminate.</summary>
    internal bool HandleSignal()
    {
        lock (_lock)
        {
            _count++;
            if (_count > (OnSignal is null ? 1 : 2))
                return false;
            OnSignal?.Invoke(_count == 2);
        }

        (_count == 1 ? _stop : _abandon).Cancel();
        return true;
    }

    public void Dispose()
    {
        _registrations.ForEach(registration => registration.Dispose());
        _end.Dispose();
        _stop.Dispose();
        _abandon.Dispose();
    }
}
