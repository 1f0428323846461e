using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// A set of nodes running as processes or containers. Disposing stops them and removes the cluster's temporary
/// resources.
/// </summary>
internal interface ICluster : IAsyncDisposable
{
    IReadOnlyList<INode> Nodes { get; }

    /// <summary>The links between the nodes. Clients and the suite itself do not go through them.</summary>
    INetwork Network { get; }

    /// <summary>The key-encryption key of the cluster, 32 bytes; the suite wraps data keys with it and opens envelopes with it.</summary>
    ReadOnlyMemory<byte> Kek { get; }

    /// <summary>The replacement KEK for a KEK rotation (spec §9).</summary>
    ReadOnlyMemory<byte> NextKek { get; }

    /// <summary>The optional features of the build under test, probed before the first start.</summary>
    NodeAbilities Abilities { get; }

    /// <summary>The flags that the node's <c>--help</c> lists, without dashes.</summary>
    ImmutableSortedSet<string> Flags => [];

    /// <summary>The faults that the host supports besides stopping nodes and cutting links.</summary>
    MachineAbilities Machine { get; }

    /// <summary>
    /// A token that is cancelled when the cluster's host is lost and the cluster can no longer be controlled.
    /// </summary>
    CancellationToken Lost { get; }

    /// <summary>How many Raft groups every node runs. They are numbered from 1, the default group.</summary>
    int Groups => Nodes[0].GroupAdmins.Count;

    /// <summary>Whether the pre-upgrade build differs from the build under test.</summary>
    bool HasOtherBuild => false;

    /// <summary>The fault-injecting proxy between the nodes and their key service; null if the KEK is a file.</summary>
    IKeyServiceGate? KeyService => null;

    /// <summary>Creates a random data key, wrapped as the nodes expect.</summary>
    DataKey CreateKey(uint id) => DataKey.Create(id, Kek.Span);

    /// <summary>
    /// Stores what the checkers need to unwrap the keys in the nodes' sidecars. A KEK file needs nothing.
    /// </summary>
    Task RecordKeysAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Starts every node and waits until each answers on its ports or has exited.</summary>
    /// <exception cref="ClusterException">The cluster could not be set up at all: binary missing, port in use, no disk space.</exception>
    Task StartAsync(CancellationToken cancellationToken);
}
