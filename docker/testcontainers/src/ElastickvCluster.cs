using Docker.DotNet;

namespace Testcontainers.Elastickv;

/// <summary>
/// A cluster of unprivileged elastickv containers, each with a fixed address and volumes for data and keys. Built by
/// <see cref="ElastickvClusterBuilder"/>. Disposing removes all its Docker resources.
/// </summary>
public sealed class ElastickvCluster : IAsyncDisposable
{
    private readonly ClusterConfiguration _configuration;
    private readonly DockerClient _docker;
    private ClusterMaker? _maker;

    internal ElastickvCluster(ClusterConfiguration configuration)
    {
        _configuration = configuration;
        _docker = configuration.Endpoint.GetDockerClientBuilder().Build();
    }

    /// <summary>The nodes, once the cluster is created.</summary>
    public IReadOnlyList<ElastickvNode> Nodes { get; private set; } = [];

    /// <summary>The key-encryption key, 32 bytes.</summary>
    public ReadOnlyMemory<byte> Kek => _configuration.Kek;

    /// <summary>The owner of the files on the nodes' volumes.</summary>
    internal ImageUser Owner { get; private set; } = ImageUser.Root;

    /// <summary>Creates the network, volumes and containers without starting the nodes.</summary>
    /// <exception cref="DockerApiException">The Engine refuses.</exception>
    /// <exception cref="ElastickvException">The image's user is not defined in the image.</exception>
    public async Task CreateAsync(CancellationToken cancellationToken = default)
    {
        if (_maker is not null)
            return;
        _maker = new ClusterMaker(_docker, _configuration);
        (Nodes, Owner) = await _maker.MakeAsync(cancellationToken);
    }

    /// <summary>
    /// Creates and starts the cluster, and waits until every node serves a read, which requires a leader.
    /// </summary>
    /// <exception cref="TimeoutException">A node does not serve in time.</exception>
    /// <exception cref="DotNet.Testcontainers.Containers.ContainerNotRunningException">A node has ended; the exception has its log.</exception>
    public async Task StartAsync(CancellationToken cancellationToken = default)
    {
        await CreateAsync(cancellationToken);
        await Task.WhenAll(Nodes.Select(node => node.Container.StartAsync(cancellationToken)));
        await Task.WhenAll(Nodes.Select(node => Readiness.WaitAsync(node, cancellationToken)));
    }

    public async ValueTask DisposeAsync()
    {
        if (_maker is not null)
            await _maker.RemoveAsync();
        _docker.Dispose();
    }
}
