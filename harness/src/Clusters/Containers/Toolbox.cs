using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// The container beside a node: it holds the node's network namespace and address for the whole run, so that packet filters, published ports and half-open
/// connections outlast the node's process. Only it has NET_ADMIN. Where nodes have hosts of their own, it comes back with its host as it was.
/// </summary>
internal sealed class Toolbox(EngineClient engine, ElastickvNode node, TimeProvider time)
{
    private const int Tries = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    private readonly Turn _turn = new();

    public string Node => node.Id;

    public string Id => node.Toolbox!.Id;

    /// <summary>The node's address among the nodes.</summary>
    public IPAddress Address => node.Place.Address;

    /// <summary>The next hop to its peers; null where they are neighbours.</summary>
    public IPAddress? Gateway => node.Gateway;

    /// <summary>A script that makes the node's packet filter as it should be at this moment.</summary>
    public Func<string> Rules { private get; set; } = () => "";

    /// <summary>Runs a command of the toolbox.</summary>
    /// <exception cref="EngineException">It failed: the toolbox is not what it should be.</exception>
    public async Task<string> RunAsync(IReadOnlyList<string> command, CancellationToken cancellationToken, string? user = null)
    {
        var result = await TryAsync(command, cancellationToken, user);
        return result.ExitCode == 0
            ? result.Output
            : throw new EngineException($"the toolbox of {Node} failed to run '{command[^1].ReplaceLineEndings("; ")}': exit {result.ExitCode}: {result.Output.Trim().ReplaceLineEndings("; ")}");
    }

    /// <summary>Its commands may be given twice, so one that a host took down with it is given again.</summary>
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

    /// <summary>No answer, an answer that broke off, or what an Engine says that has just come back: the container does not run, and nobody knows of the command.</summary>
    private static bool WentDown(Exception failure) =>
        failure is IOException or HttpRequestException or EngineException { Status: null } or EngineException { IsConflict: true } or EngineException { IsNotFound: true };

    /// <summary>Starts it again if it went down with its host, with the network that it had. Nothing to do where all nodes share a host.</summary>
    public async Task ReviveAsync(CancellationToken cancellationToken)
    {
        if (node.HostScript is not { } script)
            return;
        using var turn = await _turn.TakeAsync(cancellationToken);
        if ((await engine.Containers.InspectAsync(Id, cancellationToken)).State!.Running)
            return;
        await engine.Containers.StartAsync(Id, cancellationToken);
        var result = await engine.Containers.ExecAsync(Id, ["sh", "-c", $"set -e\n{script}\n{Rules()}"], user: null, cancellationToken);
        if (result.ExitCode != 0)
            throw new EngineException($"the toolbox of {Node} could not be restored after its host restarted: {result.Output.Trim().ReplaceLineEndings("; ")}");
    }
}
