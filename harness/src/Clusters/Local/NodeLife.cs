using Elastickv.Jepsen.Harness.Clusters.Clocks;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Local;

/// <summary>One life of a node's process, from a start to its end.</summary>
internal sealed class NodeLife
{
    private readonly ChildProcess _process;
    private readonly LifeOutput _output;
    private volatile bool _requested;
    private volatile bool _paused;
    private ProcessClock? _clock;

    public NodeLife(ChildProcess process, LifeOutput output)
    {
        (_process, _output) = (process, output);
        Ended = WatchAsync();
    }

    public int Pid => _process.Pid;

    public bool Paused => _paused;

    /// <summary>Complete when the process is gone and its last line is known.</summary>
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

    /// <summary>Sets its wall clock this far from the machine's. Nothing if it ends meanwhile.</summary>
    public Task SetClockAsync(TimeSpan offset) => ProcessClock.SetPatientlyAsync(
        anew =>
        {
            (_clock = anew || _clock is null ? TakeClock() : _clock).Set(offset);
            return Task.CompletedTask;
        },
        Ended);

    /// <summary>Null if it ends meanwhile.</summary>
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

    /// <summary>SIGKILL works on a stopped process, too.</summary>
    public async Task KillAsync()
    {
        _requested = true;
        _process.Send(Signal.Kill);
        await Ended;
    }

    /// <summary>SIGTERM, then SIGKILL after <paramref name="grace"/>. A stopped process is continued, or it would not see the first.</summary>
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

    /// <summary>SIGQUIT, then SIGKILL. A core file would put the node's memory on the disk that is checked.</summary>
    public async Task DumpAndKillAsync(TimeProvider time)
    {
        _requested = true;
        if (!Ended.IsCompleted && Signals.ForbidCoreFile(Pid))
        {
            _process.Send(Signal.Quit);
            Resume();
            await Task.WhenAny(Ended, Task.Delay(GoRuntime.DumpTimeout, time));
        }

        await KillAsync();
    }

    /// <summary>It must not run while its code is changed.</summary>
    private ProcessClock TakeClock()
    {
        _process.Send(Signal.Stop);
        try
        {
            ProcessIdentity.WaitUntilStopped(Pid);
            return ProcessClock.Take(Pid);
        }
        finally
        {
            if (!_paused)
                _process.Send(Signal.Continue);
        }
    }

    private async Task<NodeExit> WatchAsync()
    {
        var code = await _process.Exited;
        return new NodeExit(code, _requested, _process.LastLine) { Output = _output.Lines };
    }
}
