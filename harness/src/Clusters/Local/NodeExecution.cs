using Elastickv.Jepsen.Harness.Clusters.Clocks;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

internal sealed class NodeExecution
{
    private readonly ChildProcess _process;
    private readonly ExitOutput _output;
    private volatile bool _requested;
    private volatile bool _paused;
    private ProcessClock? _clock;

    /// <param name="isLimited">Whether the suite has set a limit on purpose, so that an exit shows no shortage.</param>
    public NodeExecution(
        ChildProcess process, ExitOutput output, bool isLimited = false, Action<NodeExit>? exited = null)
    {
        (_process, _output) = (process, output);
        Ended = WatchAsync(isLimited, exited);
    }

    public int Pid => _process.Pid;

    public bool Paused => _paused;

    /// <summary>A task that completes when the process has exited and its output has been read.</summary>
    public Task<NodeExit> Ended { get; }

    public void Pause()
    {
        _process.Send(Signal.Stop);
        _paused = true;
    }

    public void Resume()
    {
        _process.Send(Signal.Continue);
        _paused = false;
    }

    /// <summary>Offsets the process's wall clock from the host's. Does nothing if it has exited.</summary>
    public Task SetClockAsync(TimeSpan offset) => ProcessClock.SetWithRetryAsync(
        anew =>
        {
            (_clock = anew || _clock is null ? AttachClock() : _clock).Set(offset);
            return Task.CompletedTask;
        },
        Ended);

    /// <summary>Returns the process's clock offset, or null if the patched process has exited.</summary>
    public TimeSpan? ReadClockOffset()
    {
        try
        {
            return _clock?.Read() ?? TimeSpan.Zero;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Kills the process, even if paused, and waits for its exit.</summary>
    public async Task KillAsync()
    {
        _requested = true;
        _process.Send(Signal.Kill);
        await Ended;
    }

    /// <summary>
    /// Sends SIGTERM and resumes a paused process. Calls <c>DumpAndKillAsync</c> if it still runs after
    /// <paramref name="grace"/>.
    /// </summary>
    public async Task StopAsync(TimeSpan grace, TimeProvider time, CancellationToken cancellationToken)
    {
        _requested = true;
        _process.Send(Signal.Terminate);
        Resume();
        try
        {
            await Ended.WaitAsync(grace, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            await DumpAndKillAsync(time);
        }
    }

    /// <summary>
    /// Sends SIGQUIT for a goroutine dump, then SIGKILL. Disables core files first, since they would put the node's
    /// memory on the checked disk.
    /// </summary>
    public async Task DumpAndKillAsync(TimeProvider time)
    {
        _requested = true;
        if (!Ended.IsCompleted && Signals.ForbidCoreFile(Pid))
        {
            _process.Send(Signal.Quit);
            Resume();
            await ((Task)Ended).WaitAsync(GoRuntime.DumpTimeout, time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await KillAsync();
    }

    /// <summary>
    /// Installs the clock stub with the process suspended, so that it cannot run the code being patched.
    /// </summary>
    private ProcessClock AttachClock()
    {
        _process.Send(Signal.Stop);
        try
        {
            ProcessIdentity.WaitUntilStopped(Pid);
            return ProcessClock.Attach(Pid);
        }
        finally
        {
            if (!_paused)
                _process.Send(Signal.Continue);
        }
    }

    private async Task<NodeExit> WatchAsync(bool isLimited, Action<NodeExit>? exited)
    {
        var code = await _process.Exited;
        if (!_requested && !isLimited)
            NodeProcesses.ReportExit(new CommandResult(code, string.Join('\n', _output.Lines)));
        var exit = new NodeExit(code, _requested, _process.LastLine) { Output = _output.Lines }.StampIfUnrequested();
        exited?.Invoke(exit);
        return exit;
    }
}
