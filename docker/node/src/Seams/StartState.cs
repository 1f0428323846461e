using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Seams;

/// <summary>The sidecar, keys, store and log as found at startup, before replay.</summary>
internal sealed record StartState(
    NodeIdentity Identity, string SidecarPath, Sidecar Sidecar, Keystore Keys, RowStore Rows, WalReplay Log)
{
    /// <summary>The newest snapshot's index; 0 for none.</summary>
    public ulong SnapshotIndex => Log.Snapshots.Select(marker => marker.Index).DefaultIfEmpty().Max();

    /// <summary>The applied index after the replay.</summary>
    public ulong CommitIndex => Math.Max(Rows.AppliedIndex, Log.HardState.Commit);
}
