using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Probes which faults a Docker host supports, before any node exists.</summary>
internal static class ContainerMachine
{
    /// <summary>
    /// Probes the host's capabilities. Builds the toolbox image if missing, reporting progress on standard error.
    /// </summary>
    /// <exception cref="ClusterException">The toolbox cannot be built.</exception>
    public static async Task<MachineAbilities> ExamineAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        var images = new ImageSupply(engine, Console.Error.WriteLine, TimeProvider.System);
        await images.ToolboxAsync(DockerClusterOptions.DefaultToolbox, cancellationToken);
        await using var probe = await KernelProbe.StartAsync(engine);
        return await probe.AbilitiesAsync(cancellationToken);
    }
}
