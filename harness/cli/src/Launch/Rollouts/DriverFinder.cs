using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>
/// Selects the driver: the requested one, else Docker if an Engine has this build's images, else processes. Images of
/// another build would silently test the wrong node.
/// </summary>
internal static class DriverFinder
{
    private const string Fallback = "the nodes run as local processes";

    /// <exception cref="BadInputException">The request contradicts itself.</exception>
    /// <exception cref="ClusterException">Docker was requested but is unreachable.</exception>
    public static async Task<DriverChoice> FindAsync(DriverRequest request, CancellationToken cancellationToken)
    {
        request.Check();
        if (request.NodeBinary is not null)
            return new DriverChoice(Driver.Process, "the build is a binary");
        if (request.Driver == DriverRequest.Process)
            return new DriverChoice(Driver.Process, "--driver process was given");
        if (request.Engines.Count > 0)
            return new DriverChoice(Driver.Docker, $"a node on each of {string.Join(", ", request.Engines.Select(engine => $"{engine.Key} {engine.Value}"))}");
        try
        {
            using var engine = await EngineClient.ConnectAsync(EngineAddress.FromEnvironment(), TimeProvider.System, cancellationToken);
            return await ChooseWithEngineAsync(engine, request, cancellationToken);
        }
        catch (EngineException) when (request is { Driver: null, Image: null })
        {
            return new DriverChoice(Driver.Process, $"{Fallback} (Docker is optional; the doctor command checks for it)");
        }
        catch (EngineException e)
        {
            throw new ClusterException($"--driver docker: {e.Message}", e);
        }
    }

    private static async Task<DriverChoice> ChooseWithEngineAsync(EngineClient engine, DriverRequest request, CancellationToken cancellationToken)
    {
        var found = $"Docker Engine {engine.ServerVersion} at {engine.Address}";
        if (request.Image is { } image)
            return new DriverChoice(Driver.Docker, $"--image {image}, {found}");
        var missing = await FindImageProblemAsync(engine, cancellationToken);
        if (request.Driver == DriverRequest.Docker)
            return new DriverChoice(Driver.Docker, missing is null ? found : $"{found}; note that {missing}");
        return missing is null ? new DriverChoice(Driver.Docker, found) : new DriverChoice(Driver.Process, $"{Fallback} (for containers, run make images)");
    }

    /// <summary>Describes a missing or outdated default image; null if the images match this build.</summary>
    private static async Task<string?> FindImageProblemAsync(EngineClient engine, CancellationToken cancellationToken)
    {
        foreach (var name in (string[])[DockerClusterOptions.DefaultImage, DockerClusterOptions.DefaultToolbox])
        {
            if (await engine.Resources.FindImageAsync(name, cancellationToken) is null)
                return $"it has no image {name}: make images builds it";
        }

        var node = await engine.Resources.FindImageAsync(DockerClusterOptions.DefaultImage, cancellationToken);
        return node?.Labels.GetValueOrDefault(DockerClusterOptions.BuildLabel) == NodeBinary.Digest()
            ? null
            : $"its image {DockerClusterOptions.DefaultImage} is from another build: make images rebuilds it";
    }
}
