using Docker.DotNet;
using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;

namespace Elastickv.Jepsen.Harness.Clusters.Engine;

/// <summary>The image, network and volume operations of the Docker API.</summary>
internal sealed class EngineResources
{
    private readonly DockerClient _docker;

    internal EngineResources(DockerClient docker) => _docker = docker;

    /// <summary>The image of that name; null if the Engine has none. Nothing is pulled.</summary>
    public async Task<EngineImage?> FindImageAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            var image = await _docker.Images.InspectImageAsync(name, cancellationToken);
            return new EngineImage(
                image.ID,
                image.Size,
                image.Config?.User ?? "",
                new Dictionary<string, string>(
                    image.Config?.Labels ?? new Dictionary<string, string>(),
                    StringComparer.Ordinal))
            {
                EntryPoint = [.. image.Config?.Entrypoint ?? []],
                Command = [.. image.Config?.Cmd ?? []],
            };
        }
        catch (EngineException e) when (e.IsNotFound)
        {
            return null;
        }
    }

    /// <summary>Every network with a label, given as <c>name</c> or <c>name=value</c>.</summary>
    internal Task<IList<NetworkResponse>> NetworksAsync(string label, CancellationToken cancellationToken) =>
        _docker.Networks.ListNetworksAsync(new NetworksListParameters { Filters = EngineContainers.WithLabel(label) }, cancellationToken);

    internal Task RemoveNetworkAsync(string id, CancellationToken cancellationToken) => _docker.Networks.DeleteNetworkAsync(id, cancellationToken);

    /// <summary>Every volume with a label, given as <c>name</c> or <c>name=value</c>.</summary>
    internal async Task<IList<VolumeResponse>> VolumesAsync(string label, CancellationToken cancellationToken) =>
        (await _docker.Volumes.ListAsync(new VolumesListParameters { Filters = EngineContainers.WithLabel(label) }, cancellationToken)).Volumes ?? [];

    internal Task RemoveVolumeAsync(string name, CancellationToken cancellationToken) => _docker.Volumes.RemoveAsync(name, force: true, cancellationToken);
}
