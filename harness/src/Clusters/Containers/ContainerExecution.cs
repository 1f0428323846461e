using Elastickv.Jepsen.Harness.Clusters.Clocks;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

internal sealed class ContainerExecution
{
    private const string Terminate = "TERM";
    private const string Kill = "KILL";

    /// <summary>How long to wait for remaining log output after the container exits.</summary>
    private static readonly TimeSpan LogLimit = TimeSpan.FromSeconds(3);

    private readonly EngineClient _engine;
    private readonly string _container;
    private readonly LogCursor _log;
    private readonly TimeProvider _time;
    private volatile bool _requested;
    private volatile bool _paused;
    private IReadOnlyList<ProcessClock>? _clocks;

    private ContainerExecution(
        EngineClient engine, string container, LogCursor log, TimeProvider time, Action<NodeExit>? exited)
    {
        (_engine, _container, _log, _time) = (engine, container, log, time);
        Ended = WatchAsync(exited);
    }

    public string Container => _container;

    public bool Paused => _paused;

    /// <summary>A task that completes when the container has exited and its log has been read.</summary>
    public Task<NodeExit> Ended { get; }

    public static async Task<ContainerExecution> StartAsync(
        EngineClient engine, string container, LogCursor log, TimeProvider time, Action<NodeExit>? exited = null)
    {
        await engine.Containers.StartAsync(container, CancellationToken.None);
        return new ContainerExecution(engine, container, log, time, exited);
    }

    public async Task PauseAsync()
    {
        if (!_paused)
            await UnlessEndedAsync(_engine.Containers.PauseAsync(_container, CancellationToken.None));
        _paused = true;
    }

    public async Task ResumeAsync()
    {
        if (_paused)
            await UnlessEndedAsync(_engine.Containers.UnpauseAsync(_container, CancellationToken.None));
        _paused = false;
    }

    /// <summary>
    /// Offsets the wall clock of the container's processes from the host's. Does nothing if they have exited.
    /// </summary>
    public Task SetClockAsync(TimeSpan offset) => ProcessClock.SetWithRetryAsync(
        async anew =>
        {
            foreach (var clock in _clocks = anew || _clocks is null ? await TakeClocksAsync() : _clocks)
                clock.Set(offset);
        },
        Ended);

    /// <summary>Returns the container's clock offset, or null if the patched process has exited.</summary>
    public TimeSpan? ReadClockOffset()
    {
        try
        {
            return _clocks is [var first, ..] ? first.Read() : TimeSpan.Zero;
        }
        catch (IOException)
        {
            return null;
        }
    }

    /// <summary>Kills the container, even if paused, and waits for its exit.</summary>
    public async Task KillAsync()
    {
        _requested = true;
        await UnlessEndedAsync(_engine.Containers.KillAsync(_container, Kill, CancellationToken.None));
        await Ended;
    }

    /// <summary>
    /// Unpauses the container and sends SIGTERM. Calls <c>DumpAndKillAsync</c> if it still runs after
    /// <paramref name="grace"/>.
    /// </summary>
    public async Task StopAsync(TimeSpan grace, CancellationToken cancellationToken)
    {
        _requested = true;
        await ResumeAsync();
        await UnlessEndedAsync(_engine.Containers.KillAsync(_container, Terminate, CancellationToken.None));
        try
        {
            await Ended.WaitAsync(grace, _time, cancellationToken);
        }
        catch (TimeoutException)
        {
            await DumpAndKillAsync();
        }
    }

    /// <summary>Sends SIGQUIT to get a goroutine dump, then SIGKILL.</summary>
    public async Task DumpAndKillAsync()
    {
        _requested = true;
        await ResumeAsync();
        await UnlessEndedAsync(_engine.Containers.KillAsync(_container, "QUIT", CancellationToken.None));
        await ((Task)Ended).WaitAsync(GoRuntime.DumpTimeout, _time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await KillAsync();
    }

    /// <summary>
    /// Installs the clock stubs with the container paused, so that no process runs the code being patched.
    /// </summary>
    private async Task<IReadOnlyList<ProcessClock>> TakeClocksAsync()
    {
        var wasPaused = _paused;
        await PauseAsync();
        try
        {
            return await ContainerClock.AttachAsync(_engine, _container, CancellationToken.None);
        }
        finally
        {
            if (!wasPaused)
                await ResumeAsync();
        }
    }

    /// <summary>Awaits a Docker call, ignoring errors caused by the container having already exited.</summary>
    private static async Task UnlessEndedAsync(Task call)
    {
        try
        {
            await call;
        }
        catch (EngineException e) when (e.IsConflict || e.IsNotFound)
        {
            // It does not run.
        }
    }

    private async Task<NodeExit> WatchAsync(Action<NodeExit>? exited)
    {
        using var logEnd = new CancellationTokenSource();
        var log = FollowAsync(logEnd.Token);
        var (code, withHost) = await WaitForExitAsync();
        logEnd.CancelAfter(LogLimit);
        await log;
        var exit = new NodeExit(code, _requested, _log.LastLine) { WithHost = withHost, Output = _log.Output.Lines }
            .StampIfUnrequested();
        exited?.Invoke(exit);
        return exit;
    }

    /// <summary>
    /// Waits for the exit code. After a lost connection, also determines whether the container went down with its host.
    /// </summary>
    private async Task<(int Code, bool WithHost)> WaitForExitAsync()
    {
        for (var withHost = false; ;)
        {
            try
            {
                return (await _engine.Containers.WaitAsync(_container, CancellationToken.None), withHost);
            }
            catch (EngineException e) when (e.Status is null && !_engine.Lost.IsCancellationRequested)
            {
                withHost = !(await _engine.Containers.InspectAsync(_container, CancellationToken.None)).State!.Running;
            }
        }
    }

    /// <summary>Streams the log to its file, ignoring errors so that the exit is still recorded.</summary>
    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _log.FollowAsync(cancellationToken);
        }
        catch (Exception e) when (e is EngineException or IOException or HttpRequestException or InvalidDataException or OperationCanceledException)
        {
            // The earlier output is already in the file.
        }
    }
}
