using System.Collections.Immutable;
using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Admin;

/// <summary>
/// Invalid admin calls that the leader of a bootstrapped cluster must reject (spec §7.2, H-04, H-05). Most would halt
/// every replica permanently if committed.
/// </summary>
/// <param name="state">The leader's sidecar.</param>
/// <param name="proposer">The leader as the proposer of a step.</param>
/// <param name="limit">The timeout of each call.</param>
internal sealed class ForgedCalls(IClusterControl control, INode leader, byte[] kek, SidecarStateReport state, WriterRegistryEntry proposer, TimeSpan limit)
{
    /// <summary>The first of the key ids that no rollout uses.</summary>
    private const uint FreshId = 9_001;
    private const int WrappedSize = 60;
    private const uint FarAhead = 1_000;
    private const uint TooWide = 65_536;

    /// <summary>The invalid calls, each with a description of its defect.</summary>
    public ImmutableArray<(string What, Func<CancellationToken, Task> Send)> All =>
    [
        ("a rotation that reuses the active key id with different key material",
            stop => RotateAsync(Key(state.ActiveStorageId), proposer, stop)),
        ("a rotation that reuses the oldest key id with different key material",
            stop => RotateAsync(Key(OldestId), proposer, stop)),
        ("a storage rotation to the id of the Raft key",
            stop => RotateAsync(Key(state.ActiveRaftId), proposer, stop)),
        ("a rotation to key id 0",
            stop => RotateAsync(new DataKey(0, Key(FreshId).Wrapped), proposer, stop)),
        ("a rotation to a key wrapped under a different KEK",
            stop => RotateAsync(DataKey.Create(FreshId, Array.ConvertAll(kek, part => (byte)~part)), proposer, stop)),
        ("a rotation whose wrapped key is random bytes",
            stop => RotateAsync(new DataKey(FreshId, RandomNumberGenerator.GetBytes(WrappedSize)), proposer, stop)),
        ("a rotation with an epoch far ahead of the proposer's",
            stop => RotateAsync(Key(FreshId), Of(proposer.FullNodeId, proposer.LocalEpoch + FarAhead), stop)),
        ("a rotation with an epoch that does not fit in 16 bits",
            stop => RotateAsync(Key(FreshId), Of(proposer.FullNodeId, TooWide), stop)),
        ("a rotation proposed by an unknown node",
            stop => RotateAsync(Key(FreshId), Of(~proposer.FullNodeId, 0), stop)),
        ("a second bootstrap with different keys",
            stop => control.BootstrapAsync(leader, Key(FreshId), Key(FreshId + 1), [proposer], limit, stop)),
        ("a bootstrap with the same id for the storage key and the Raft key",
            stop => control.BootstrapAsync(leader, Key(FreshId), Key(FreshId), [proposer], limit, stop)),
        ("a storage rotation to the key material of the Raft key",
            stop => RotateAsync(new DataKey(FreshId + 2, WrappedRaftKey), proposer, stop)),
    ];

    private byte[] WrappedRaftKey => state.WrappedDeksById.GetValueOrDefault(state.ActiveRaftId)?.ToByteArray() ?? [];

    private uint OldestId => state.WrappedDeksById.Keys.Append(state.ActiveStorageId).Min();

    private static WriterRegistryEntry Of(ulong node, uint epoch) => new() { FullNodeId = node, LocalEpoch = epoch };

    private DataKey Key(uint id) => DataKey.Create(id, kek);

    private Task RotateAsync(DataKey key, WriterRegistryEntry writer, CancellationToken stop) =>
        control.RotateAsync(leader, RotateDEKRequest.Types.Purpose.Storage, key, writer, limit, stop);
}
