using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Finds out what the machine of an Engine lets be done to nodes, before there are any.</summary>
public static class ContainerMachine
{
    /// <summary>Builds the toolbox first if it is missing, and reports that on standard error.</summary>
    /// <exception cref="ClusterException">The toolbox cannot be built.</exception>
    public static async Task<MachineAbilities> ExamineAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        var images = new ImageSupply(engine, Console.Error.WriteLine, TimeProvider.System);
        await images.ToolboxAsync(DockerClusterOptions.DefaultToolbox, cancellationToken);
        await using var probe = await KernelProbe.StartAsync(engine);
        return await probe.AbilitiesAsync(cancellationToken);
    }
}
