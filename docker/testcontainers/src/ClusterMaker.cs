using System.Collections.Immutable;
using System.Net;
using Docker.DotNet;
using Docker.DotNet.Models;
using DotNet.Testcontainers.Configurations;

namespace Testcontainers.Elastickv;

/// <summary>
/// Creates and removes a cluster's Docker resources. Their names are fixed in advance, so cleanup also works after a
/// partial failure.
/// </summary>
internal sealed class ClusterMaker(DockerClient docker, ClusterConfiguration cluster)
{
    /// <summary>The suffix that turns a node's container name into its toolbox container's.</summary>
    public const string ToolboxSuffix = "-toolbox";

    private const int PortsPerNode = 10;


    private const int RemovalTries = 20;
    private static readonly TimeSpan RemovalPause = TimeSpan.FromMilliseconds(100);

    private readonly ImmutableArray<int> _ports =
    [
        ElastickvNode.GrpcPort, ElastickvNode.RedisPort, ElastickvNode.DynamoPort, ElastickvNode.S3Port, ElastickvNode.SqsPort,
        .. Enumerable.Range(ElastickvNode.GrpcPort + 1, cluster.Groups - 1),
    ];

    private readonly NodeVolumes _volumes = new(docker, cluster);
    private readonly PublishedPorts _published = new(cluster.Endpoint.Endpoint, TestcontainersSettings.DockerHostOverride);

    private string Network => $"{cluster.Name}-net";

    /// <summary>
    /// Creates the network, volumes and containers. Checks cancellation only between steps, so that no creation is
    /// still in progress on return.
    /// </summary>
    public async Task<(IReadOnlyList<ElastickvNode> Nodes, ImageUser Owner)> MakeAsync(CancellationToken cancellationToken)
    {
        var networking = ClusterNetwork.CreateAsync(cluster, Network);
        await Task.WhenAll(_volumes.CreateAsync(), networking);
        cancellationToken.ThrowIfCancellationRequested();
        var network = await networking;
        _published.Check(cluster, network.IsReachable);
        ImmutableArray<(string Id, IPAddress Address)> members = [.. cluster.NodeIds.Select((id, index) => (id, network.Addresses.Node(index)))];
        ImmutableArray<NodePlace> places = cluster.OnlyNode is { } only ? [only] : [.. members.Select(member => new NodePlace(member.Id, member.Address, members))];
        var toolboxes = places.Select((place, index) => StartToolboxAsync(place, network, index)).ToList();
        // A tmpfs keeps its files only while a running container has it mounted.
        if (cluster.InMemory)
            await Task.WhenAll(toolboxes);
        var filling = _volumes.FillAsync();
        await Task.WhenAll([filling, .. toolboxes]);
        cancellationToken.ThrowIfCancellationRequested();
        // Filling the volumes has pulled the image.
        var image = (await docker.Images.InspectImageAsync(cluster.Image, CancellationToken.None)).Config;
        var program = ImageCommand.ProgramOf(image?.Entrypoint, image?.Cmd);
        var nodes = await Task.WhenAll(
            places.Select(async (place, index) =>
                await MakeNodeAsync(place, program, network, await toolboxes[index], index)));
        return (nodes, await filling);
    }

    /// <summary>Removes whichever of the cluster's containers, network and volumes exist.</summary>
    public async Task RemoveAsync()
    {
        var containers = cluster.NodeIds.SelectMany(id => new[] { $"{cluster.Name}-{id}", $"{cluster.Name}-{id}{ToolboxSuffix}" });
        await Task.WhenAll(containers.Select(name => RemoveAsync(() => docker.Containers.RemoveContainerAsync(name, new ContainerRemoveParameters { Force = true, RemoveVolumes = true }))));
        await Task.WhenAll([RemoveAsync(() => docker.Networks.DeleteNetworkAsync(Network)), .. _volumes.Names.Select(name => RemoveAsync(() => docker.Volumes.RemoveAsync(name, force: true)))]);
    }

    /// <summary>
    /// Runs a removal with retries, since a volume or network may stay busy briefly. Ignores missing resources.
    /// </summary>
    private static async Task RemoveAsync(Func<Task> remove)
    {
        for (var tries = 1; ; tries++)
        {
            try
            {
                await remove();
                return;
            }
            catch (DockerApiException e) when (e.StatusCode == HttpStatusCode.NotFound)
            {
                return;
            }
            catch (DockerApiException) when (tries < RemovalTries)
            {
                await Task.Delay(RemovalPause);
            }
        }
    }

    private async Task<NodeContainer?> StartToolboxAsync(NodePlace node, ClusterNetwork network, int index)
    {
        if (cluster.Toolbox is not { } image)
            return null;
        var toolbox = _volumes.MountDisk(Join(new NodeContainerBuilder(cluster, image, node.Id + ToolboxSuffix), node, network, index), node.Id)
            .WithLabel(ElastickvNode.Label, node.Id)
            .WithEntrypoint("sleep")
            .WithCommand("infinity")
            // DAC_OVERRIDE allows reading the node's files regardless of their owner.
            .WithCreateParameterModifier(container => container.HostConfig!.CapAdd = ["NET_ADMIN", "DAC_OVERRIDE"])
            .Build();
        await toolbox.StartAsync(CancellationToken.None);
        if (HostScript(node, network, index) is { } script)
            await HostAddress.TakeAsync(toolbox, script);
        return toolbox;
    }

    private async Task<ElastickvNode> MakeNodeAsync(
        NodePlace node,
        IReadOnlyList<string> program,
        ClusterNetwork network,
        NodeContainer? toolbox,
        int index)
    {
        var command = cluster.Command is { } special ? await special(node) : NodeFlags.Of(node, cluster);
        var builder = _volumes.MountNode(new NodeContainerBuilder(cluster, cluster.Image, node.Id), node.Id)
            .WithLabel(ElastickvNode.Label, node.Id)
            .WithEnvironment(cluster.Environment)
            .WithCommand([.. program, .. command]);
        var container = (toolbox is null ? Join(builder, node, network, index) : builder.WithCreateParameterModifier(spec => spec.HostConfig!.NetworkMode = $"container:{toolbox.Id}")).Build();
        await container.CreateAsync(CancellationToken.None);
        return new ElastickvNode(node, container, toolbox, port => Endpoint(node, network, toolbox ?? container, port))
        {
            Gateway = cluster.OnlyNode is null ? null : network.Addresses.Gateway,
            HostScript = HostScript(node, network, index),
            Groups = cluster.Groups,
            ThisMachine = network.IsReachable ? network.Addresses.Gateway : null,
        };
    }

    private string? HostScript(NodePlace node, ClusterNetwork network, int index) =>
        cluster.OnlyNode is null ? null : HostAddress.Script(network.Addresses.Node(index), node.Address);

    /// <summary>
    /// Attaches a container to the network at the node's address. Publishes its ports if requested or if it is
    /// otherwise unreachable.
    /// </summary>
    private NodeContainerBuilder Join(NodeContainerBuilder builder, NodePlace node, ClusterNetwork network, int index)
    {
        var joined = builder.WithCreateParameterModifier(container =>
        {
            container.HostConfig!.NetworkMode = network.Name;
            container.NetworkingConfig = new NetworkingConfig
            {
                EndpointsConfig = new Dictionary<string, EndpointSettings>(StringComparer.Ordinal)
                {
                    [network.Name] = new() { IPAMConfig = new EndpointIPAMConfig { IPv4Address = network.Addresses.Node(index).ToString() } },
                },
            };
        });
        if (cluster.OnlyNode is not null)
            return _ports.Aggregate(joined, (all, port) => all.WithPortBinding(port, port));
        joined = joined.WithCreateParameterModifier(_published.Restrict);
        if (cluster.BasePort is { } first)
            return _ports.Aggregate(
                joined, (all, port) => all.WithPortBinding(first + index * PortsPerNode + _ports.IndexOf(port), port));
        return network.IsReachable
            ? joined
            : _ports.Aggregate(joined, (all, port) => all.WithPortBinding(port, assignRandomHostPort: true));
    }

    private IPEndPoint Endpoint(NodePlace node, ClusterNetwork network, NodeContainer container, int port)
    {
        if (network.IsReachable || cluster.OnlyNode is not null)
            return new IPEndPoint(node.Address, port);
        return new IPEndPoint(_published.Resolve(), container.GetMappedPublicPort(port));
    }
}
