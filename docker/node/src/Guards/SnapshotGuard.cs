using System.Buffers.Binary;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Guards;

/// <summary>
/// Checks that the local sidecar can read a received snapshot (H-03). It must have the same Raft cutover and the
/// snapshot's last key change. If the snapshot does not record that change, its registered key ids are checked instead,
/// though some may be retired.
/// </summary>
internal static class SnapshotGuard
{
    /// <returns>
    /// <see cref="EncryptionError.EnvelopeCutoverDivergence"/>, <see cref="EncryptionError.SidecarBehindRaftLog"/>,
    /// <see cref="EncryptionError.NoCipherConfigured"/>, or null if the snapshot can be used.
    /// </returns>
    public static EncryptionException? Validate(FsmSnapshot snapshot, NodeCipher? cipher)
    {
        try
        {
            StartupGuards.RequireMatchingCutover(snapshot.Header.RaftEnvelopeCutover, cipher?.Sidecar);
        }
        catch (EncryptionException divergence)
        {
            return divergence;
        }

        var known = cipher?.Sidecar ?? Sidecar.Empty;
        var rows = new Rows { EncryptionIndex = snapshot.Header.Checkpoint?.Index ?? 0 };
        FsmSnapshotReader.Scan(snapshot, ref rows);
        if (rows.EncryptionIndex > known.RaftAppliedIndex)
            return Behind($"sidecar has {known.RaftAppliedIndex}, the leader's snapshot {rows.EncryptionIndex}");
        if (rows.EncryptionIndex == 0 && rows.Keys.FirstOrDefault(key => !known.Keys.ContainsKey(key)) is not 0 and var missing)
            return Behind($"the leader's snapshot has writers of key_id {missing}");
        return rows.HasSealed && cipher is null ? new EncryptionException(EncryptionError.NoCipherConfigured) : null;
    }

    private static EncryptionException Behind(string detail) => new(EncryptionError.SidecarBehindRaftLog, detail);

    private struct Rows() : IRowVisitor
    {
        public HashSet<uint> Keys { get; } = [];

        public bool HasSealed { get; private set; }

        /// <summary>The index of the last entry that changed the sender's sidecar.</summary>
        public ulong EncryptionIndex { get; set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (key.StartsWith(WriterRow.Prefix))
                Keys.Add(WriterRow.Decode(key, value).DekId);
            else if (key.SequenceEqual(SidecarRow.IndexName))
                EncryptionIndex = BinaryPrimitives.ReadUInt64LittleEndian(value);
            else if (RowKey.IsVersion(key))
                HasSealed |= ValueHeader.Parse(value).IsEncrypted;
            return true;
        }
    }
}
