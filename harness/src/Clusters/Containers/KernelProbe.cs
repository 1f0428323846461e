using System.Globalization;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Volumes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A temporary, network-isolated toolbox container for probing kernel features. Disposing removes it.
/// </summary>
internal sealed class KernelProbe : IAsyncDisposable
{
    /// <summary>A command that tests support for random packet drops.</summary>
    public const string Filter = "iptables -w -A INPUT -s 10.192.0.1 -m statistic --mode random --probability 0.5 -j DROP && iptables-save -c -t filter";

    private readonly EngineClient _engine;
    private readonly string _id;

    private KernelProbe(EngineClient engine, string id) => (_engine, _id) = (engine, id);

    public static async Task<KernelProbe> StartAsync(EngineClient engine)
    {
        var labels = new RunLabels();
        var spec = new CreateContainerParameters
        {
            Image = DockerClusterOptions.DefaultToolbox,
            Cmd = ["sleep", "infinity"],
            Labels = labels.Of(),
            HostConfig = new HostConfig { NetworkMode = "none", CapDrop = ["ALL"], CapAdd = ["NET_ADMIN"] },
        };
        var probe = new KernelProbe(engine, await engine.Containers.CreateAsync(labels.Name("probe"), spec, CancellationToken.None));
        try
        {
            await engine.Containers.StartAsync(probe._id, CancellationToken.None);
            return probe;
        }
        catch
        {
            await probe.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a shell command in the container and returns whether it succeeded.</summary>
    public async Task<bool> CanAsync(string command, CancellationToken cancellationToken) =>
        (await _engine.Containers.ExecAsync(_id, ["sh", "-c", command], user: null, cancellationToken)).ExitCode == 0;

    /// <summary>Probes which faults the Docker host supports, without starting a node.</summary>
    public async Task<MachineAbilities> AbilitiesAsync(
        CancellationToken cancellationToken) => await KernelFeatures.ProbeAsync(script => CanAsync(script, cancellationToken)) with
        {
            ClockObstacle = await ContainerClock.FindUnsupportedReasonAsync(_engine, _id, cancellationToken),
            PowerObstacle = await VolumeProbe.ObstacleAsync() ?? await SameMachine.FindUnsupportedReasonAsync(_engine, _id, cancellationToken),
        };

    /// <summary>Returns the free bytes in Docker's storage, or null if unavailable.</summary>
    public async Task<long?> FreeDiskAsync(CancellationToken cancellationToken)
    {
        var result = await _engine.Containers.ExecAsync(_id, ["stat", "-f", "-c", "%a %S", "/"], user: null, cancellationToken);
        return result.ExitCode == 0
            && result.Output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries) is [var blocks, var size]
            && long.TryParse(blocks, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            && long.TryParse(size, NumberStyles.None, CultureInfo.InvariantCulture, out var bytes)
                ? count * bytes
                : null;
    }

    public async ValueTask DisposeAsync() => await _engine.Containers.RemoveAsync(_id, CancellationToken.None);
}
