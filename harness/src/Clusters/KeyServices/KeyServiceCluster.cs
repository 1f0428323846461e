using System.Collections.Immutable;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Clusters.KeyServices;

/// <summary>
/// A cluster whose KEK is in a key service. It owns both, and stores every data key in the run's folder.
/// </summary>
public sealed class KeyServiceCluster(ICluster cluster, KeyServiceHost service, string runDirectory) : ICluster
{
    private readonly Lock _lock = new();
    private readonly KeyServiceClient _client = service.Connect();

    public IReadOnlyList<INode> Nodes => cluster.Nodes;

    public INetwork Network => cluster.Network;

    public ReadOnlyMemory<byte> Kek => cluster.Kek;

    public ReadOnlyMemory<byte> NextKek => cluster.NextKek;

    public NodeAbilities Abilities => cluster.Abilities with { ReplacesKek = false };

    public ImmutableSortedSet<string> Flags => cluster.Flags;

    public MachineAbilities Machine => cluster.Machine;

    public CancellationToken Lost => cluster.Lost;

    public bool HasOtherBuild => cluster.HasOtherBuild;

    public IKeyServiceGate? KeyService => service.Gate;

    public DataKey CreateKey(uint id)
    {
        var key = RandomNumberGenerator.GetBytes(KeyWrap.KeySize);
        var wrapped = Task.Run(() => _client.WrapAsync(key)).GetAwaiter().GetResult();
        Remember([KeyValuePair.Create(Convert.ToBase64String(wrapped), key)]);
        return new DataKey(id, wrapped);
    }

    /// <summary>Nodes make keys of their own when they rotate at a start.</summary>
    public async Task RecordKeysAsync(CancellationToken cancellationToken)
    {
        var files = await Task.WhenAll(Nodes.Select(node => node.ReadSidecarAsync(cancellationToken)));
        Remember(await UnwrappedKeys.UnwrapAsync(_client, files.Select(SidecarContent.Parse).OfType<Sidecar>()));
    }

    public Task StartAsync(CancellationToken cancellationToken) => cluster.StartAsync(cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await using (service)
            await cluster.DisposeAsync();
    }

    private void Remember(IEnumerable<KeyValuePair<string, byte[]>> keys)
    {
        lock (_lock)
            UnwrappedKeys.Add(Path.Combine(runDirectory, UnwrappedKeys.FileName), keys);
    }
}
