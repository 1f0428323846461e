using System.Runtime.InteropServices;
using Elastickv.Node.Consensus;
using Elastickv.Node.Logging;

namespace Elastickv.Node.Hosting.Upstream;

/// <summary>
/// Stops a node as upstream does. After a signal it hands over its leaderships. Then, and also after a halt, it closes
/// its ports and waits for its peers' streams, which a running peer never ends.
/// </summary>
internal sealed class UpstreamStop(NodeLog log, TimeProvider time)
{
    private static readonly TimeSpan HandoverTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan HandoverPause = TimeSpan.FromMilliseconds(50);

    private readonly TaskCompletionSource _requested = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public TimeSpan DrainTimeout { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>A task that completes at the first signal.</summary>
    public Task Requested => _requested.Task;

    public void Handle(PosixSignalContext context)
    {
        context.Cancel = true;
        var signal = context.Signal == PosixSignal.SIGINT ? "interrupt" : "terminated";
        log.Write(Requested.IsCompleted
            ? $"WARN shutdown already in progress, ignoring repeated signal signal={signal}"
            : $"INFO shutdown signal received, stopping signal={signal}");
        _requested.TrySetResult();
    }

    /// <summary>Waits for a signal or a halt, and stops the node.</summary>
    /// <returns>The exit code.</returns>
    public async Task<int> RunAsync(NodeHost host)
    {
        var options = host.Groups[0].Options;
        if (await Task.WhenAny(host.Ended, Requested) == Requested)
            await host.BeginStopAsync(() => Task.WhenAll(host.Groups.Select(HandOverAsync)));

        var halt = host.Ended.Exception?.InnerException;
        if (halt is not null && UpstreamExit.Panic(halt) is { } panic)
            GoPanic.Crash(panic);
        var lines = halt is null ? [] : UpstreamExit.Lines(halt, options);
        foreach (var line in lines.SkipLast(1))
            log.Write(line);
        if (options.MetricsAddress is { Length: > 0 } metrics)
            log.Write($"INFO Shutting down metrics server address={metrics} reason=\"context canceled\"");

        // Not awaited, since a client's request in flight must not delay the exit.
        _ = host.CloseClientPortsAsync();
        await Task.WhenAll(host.Groups.Select(DrainAsync));
        if (halt is null)
            return 0;
        log.Write(lines[^1]);
        return 1;
    }

    private async Task HandOverAsync(GroupHost group)
    {
        var (consensus, id) = (group.Engine.Group, group.Options.GroupId);
        using var timeout = new CancellationTokenSource(HandoverTimeout, time);
        while (consensus.Status.IsLeader && !timeout.IsCancellationRequested)
        {
            log.Write($"INFO transferring leadership before shutdown group={id}");
            try
            {
                await consensus.TransferLeadershipAsync(target: null, timeout.Token);
                log.Write($"INFO shutdown leadership transfer completed group={id}");
                return;
            }
            catch (Exception e) when (
                e is NotLeaderException or TransferAbortedException or ArgumentException or OperationCanceledException)
            {
                log.Write(
                    $"WARN shutdown leadership transfer failed; continuing shutdown group={id} error=\"{e.Message}\"");
                await Task.Delay(HandoverPause, time, CancellationToken.None);
            }
        }
    }

    private async Task DrainAsync(GroupHost group)
    {
        using var timeout = new CancellationTokenSource(DrainTimeout, time);
        await group.DrainAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (timeout.IsCancellationRequested)
        {
            log.Write(
                "WARN gRPC graceful stop did not finish in time, closing remaining streams "
                + $"server={group.Options.Address} timeout=10s");
        }
    }
}
