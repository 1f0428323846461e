using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A helper container that owns a node's network namespace, so that packet filters, published ports and half-open
/// connections survive node restarts. Only this container has NET_ADMIN. In a multi-host cluster it is restored after a
/// reboot.
/// </summary>
internal sealed class Toolbox(EngineClient engine, ElastickvNode node, TimeProvider time)
{
    private const int Tries = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly AsyncLock _reviveLock = new();

    public string Node => node.Id;

    public string Id => node.Toolbox!.Id;

    public IPAddress Address => node.Place.Address;

    /// <summary>The next hop to the node's peers; null if they are on the same link.</summary>
    public IPAddress? Gateway => node.Gateway;

    /// <summary>Supplies the script that restores the node's current packet filter.</summary>
    public Func<string> Rules { private get; set; } = () => "";

    /// <exception cref="EngineException">The command exited with a nonzero code.</exception>
    public async Task<string> RunAsync(IReadOnlyList<string> command, CancellationToken cancellationToken, string? user = null)
    {
        var result = await TryAsync(command, cancellationToken, user);
        return result.ExitCode == 0
            ? result.Output
            : throw new EngineException($"the toolbox of {Node} failed to run '{command[^1].ReplaceLineEndings("; ")}': exit {result.ExitCode}: {result.Output.Trim().ReplaceLineEndings("; ")}");
    }

    /// <summary>
    /// Runs a command without checking its exit code. Retries after a host restart, so the command must be idempotent.
    /// </summary>
    public Task<ExecResult> TryAsync(IReadOnlyList<string> command, CancellationToken cancellationToken, string? user = null) => node.HostScript is null
        ? engine.Containers.ExecAsync(Id, command, user, cancellationToken)
        : Repeat.TryAsync(
            async stop =>
            {
                await ReviveAsync(stop);
                return await engine.Containers.ExecAsync(Id, command, user, stop);
            },
            failure => WentDown(failure) && !engine.Lost.IsCancellationRequested,
            Tries, Pause, time, cancellationToken);

    /// <summary>
    /// Checks whether a failure suggests a host restart: a missing or truncated response, a stopped container, or an
    /// unknown exec id.
    /// </summary>
    private static bool WentDown(Exception failure) =>
        failure is IOException or HttpRequestException or EngineException { Status: null } or EngineException { IsConflict: true } or EngineException { IsNotFound: true };

    /// <summary>
    /// Restarts the container and restores its network rules after a host restart. Does nothing in a single-host
    /// cluster.
    /// </summary>
    public async Task ReviveAsync(CancellationToken cancellationToken)
    {
        if (node.HostScript is not { } script)
            return;
        using var turn = await _reviveLock.TakeAsync(cancellationToken);
        if ((await engine.Containers.InspectAsync(Id, cancellationToken)).State!.Running)
            return;
        await engine.Containers.StartAsync(Id, cancellationToken);
        var result = await engine.Containers.ExecAsync(Id, ["sh", "-c", $"set -e\n{script}\n{Rules()}"], user: null, cancellationToken);
        if (result.ExitCode != 0)
            throw new EngineException($"the toolbox of {Node} could not be restored after its host restarted: {result.Output.Trim().ReplaceLineEndings("; ")}");
    }
}
