using System.Collections.Immutable;
using System.Net;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>
/// A multi-host cluster with one Docker Engine and one node per host. Nodes use the hosts' addresses, and partitions
/// drop real packets between hosts.
/// </summary>
internal sealed class HostsCluster : ICluster
{
    private readonly IReadOnlyList<DockerCluster> _parts;
    private readonly CancellationTokenSource _lost;

    private HostsCluster(IReadOnlyList<DockerCluster> parts)
    {
        _parts = parts;
        _lost = CancellationTokenSource.CreateLinkedTokenSource([.. parts.Select(part => part.Lost)]);
    }

    public IReadOnlyList<INode> Nodes => [.. _parts.SelectMany(part => part.Nodes)];

    public required INetwork Network { get; init; }

    public required MachineAbilities Machine { get; init; }

    public ReadOnlyMemory<byte> Kek => _parts[0].Kek;

    public ReadOnlyMemory<byte> NextKek => _parts[0].NextKek;

    public bool HasOtherBuild => _parts[0].HasOtherBuild;

    public NodeAbilities Abilities => _parts[0].Abilities;

    public ImmutableSortedSet<string> Flags => _parts[0].Flags;

    /// <summary>Cancelled when any of the Engines has stopped answering.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <param name="engines">The Engine for each node id.</param>
    /// <exception cref="ClusterException">An Engine has no address that the others could reach, or refuses something.</exception>
    /// <exception cref="EngineException">An Engine does not answer.</exception>
    public static async Task<HostsCluster> CreateAsync(
        DockerClusterOptions options, ImmutableSortedDictionary<string, EngineAddress> engines, TimeProvider time, CancellationToken cancellationToken)
    {
        var hosts = await Task.WhenAll(engines.Select(engine => HostAsync(engine.Key, engine.Value, cancellationToken)));
        ImmutableArray<(string, IPAddress)> members = [.. engines.Keys.Zip(hosts)];
        Directory.CreateDirectory(options.RunDirectory);
        var keks = KekPair.Create(Path.Combine(options.RunDirectory, "kek"), options.Tuning.KekSeed);
        var making = engines.Zip(hosts, (engine, host) => DockerCluster.CreateAsync(
            options with { Engine = engine.Value, NodeCount = 1, Keks = keks, OnlyNode = new NodePlace(engine.Key, host, members) }, time, cancellationToken)).ToList();
        try
        {
            var parts = await Task.WhenAll(making);
            var network = await DockerNetwork.CreateAsync([.. parts.SelectMany(part => part.Toolboxes)], cancellationToken);
            return new HostsCluster(parts) { Network = network, Machine = CombineAbilities(network.Abilities, [.. parts.Select(part => part.Machine)]) };
        }
        catch
        {
            foreach (var made in making.Where(part => part.IsCompletedSuccessfully))
                await (await made).DisposeAsync();
            throw;
        }
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.WhenAll(_parts.Select(part => part.StartAsync(cancellationToken)));

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_parts.Select(part => part.DisposeAsync().AsTask()));
        _lost.Dispose();
    }

    /// <summary>Combines the hosts' capabilities: a fault is supported only if every host supports it.</summary>
    private static MachineAbilities CombineAbilities(MachineAbilities network, IReadOnlyList<MachineAbilities> hosts) => network with
    {
        PowerObstacle = hosts.Select(host => host.PowerObstacle).FirstOrDefault(obstacle => obstacle is not null),
        ClockObstacle = hosts.Select(host => host.ClockObstacle).FirstOrDefault(obstacle => obstacle is not null),
    };

    private static async Task<IPAddress> HostAsync(string node, EngineAddress engine, CancellationToken cancellationToken)
    {
        if (engine.Socket is not null)
            throw new ClusterException($"--engine {node}={engine} is a local socket, which has no address that other hosts can reach: use tcp://host:port or ssh://user@host.");
        if (IPAddress.TryParse(engine.Host, out var address))
            return address;
        return (await Dns.GetHostAddressesAsync(engine.Host, cancellationToken)).OrderBy(found => found.AddressFamily).First();
    }
}
