using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Raft;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Guards;

/// <summary>Detects a sidecar that missed an applied encryption entry (spec §4.6).</summary>
/// <remarks>
/// The store records the last entry that changed the sidecar, so the check works despite compaction, the raft envelope
/// (H-02) or a sidecar index of 0 (D-88). For other builds' stores, it checks the registry for unknown keys and
/// searches the decrypted log.
/// </remarks>
public static class SidecarLag
{
    /// <param name="sidecar">The sidecar as it is on disk, null without a file.</param>
    /// <param name="rows">The store before anything was replayed.</param>
    /// <param name="entries">The log, in index order.</param>
    /// <exception cref="EncryptionException"><see cref="EncryptionError.SidecarBehindRaftLog"/>.</exception>
    public static void Require(Sidecar? sidecar, Keystore keys, IRowReader rows, IEnumerable<Entry> entries)
    {
        var known = sidecar ?? Sidecar.Empty;
        var remembered = SidecarRow.ReadIndex(rows);
        if (remembered > known.RaftAppliedIndex)
            throw Behind(known, rows, $"the store has applied entry {remembered}");
        if (remembered != 0)
            return;
        if (WriterRegistry.All(rows).FirstOrDefault(row => !known.Keys.ContainsKey(row.DekId)) is { } stray)
            throw Behind(known, rows, $"the writer registry has key_id {stray.DekId}");
        var applied = MetaRows.Read(rows, MetaRows.AppliedIndex);
        foreach (var entry in entries)
        {
            if (entry.Index > known.RaftAppliedIndex && entry.Index <= applied && IsRelevant(entry, known.RaftEnvelopeCutoverIndex, keys))
                throw Behind(known, rows, $"entry {entry.Index} changes it");
        }
    }

    /// <summary>
    /// Checks whether a log entry changes the sidecar. An undecryptable entry is assumed to, since a stale sidecar may
    /// lack its key.
    /// </summary>
    public static bool IsRelevant(Entry entry, ulong cutover, Keystore keys)
    {
        if (ProposalFraming.FindPayload(entry).Span is not [_, ..] payload)
            return false;
        if (cutover == 0 || entry.Index <= cutover)
            return OpcodeRange.ChangesSidecar((Opcode)payload[0]);
        try
        {
            var opened = RaftEnvelope.Open(keys, payload);
            return opened.Length > 0 && OpcodeRange.ChangesSidecar((Opcode)opened[0]);
        }
        catch (EncryptionException)
        {
            return true;
        }
    }

    private static EncryptionException Behind(Sidecar sidecar, IRowReader rows, string detail) =>
        new(EncryptionError.SidecarBehindRaftLog, $"sidecar has {sidecar.RaftAppliedIndex}, {detail}")
        {
            Facts = new ErrorFacts.Gap(sidecar.RaftAppliedIndex, MetaRows.Read(rows, MetaRows.AppliedIndex)),
        };
}
