using System.Collections.Concurrent;
using Elastickv.Node.Encryption;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// Defect: each start reapplies the entries after the last client write, since only writes advance upstream's stored
/// applied index. A replayed bootstrap resets the sidecar's epochs to 0, and a superseded registration halts the node.
/// Entries known to be committed replay before the last startup check, the rest after the election.
/// </summary>
internal sealed class EntriesReplayed() : Defect("encryption-entries-replayed", "U-05")
{
    public override string Summary =>
        "A node loses its epoch or cannot restart if no client has written since the bootstrap, or since two "
        + "registrations of the same node.";

    public override Detector FoundBy => new("restart-after-entry", "refusals");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Payloads)];

    public override NodeSeams Plant(NodeSeams seams)
    {
        // By node, since the nodes of a test share their seams.
        var tails = new ConcurrentDictionary<ulong, HashSet<ulong>>();
        return seams with
        {
            Start = seams.Start with { BeforeReplay = start => tails[start.Identity.FullId] = Rewind(start) },
            Payloads = (apply, cipher) => cipher is null
                ? seams.Payloads(apply, cipher)
                : Wrap(seams.Payloads(apply, cipher), cipher, tails[cipher.Identity.FullId]),
        };
    }

    /// <summary>
    /// Rewinds the store's applied index to the log's last client write, and returns the indexes after it. That write
    /// may be unapplied: unlike upstream's store, this one can lose applied writes in a power failure.
    /// </summary>
    private static HashSet<ulong> Rewind(StartState start)
    {
        var tail = start.Log.Entries.Reverse()
            .TakeWhile(entry => entry.Index > start.SnapshotIndex && LeavesIndex(start, entry))
            .Select(entry => entry.Index)
            .ToHashSet();
        if (tail.Contains(start.Rows.AppliedIndex))
        {
            using var batch = start.Rows.BeginBatch();
            batch.SetAppliedIndex(tail.Min() - 1);
            batch.Commit();
        }

        return tail;
    }

    private static bool LeavesIndex(StartState start, Entry entry) =>
        entry.Type == EntryType.Normal
        && (entry.Data.IsEmpty || CommittedEntries.Open(start, entry) is [> (byte)Opcode.Batch, ..]);

    private static PayloadApplier Wrap(PayloadApplier apply, NodeCipher cipher, HashSet<ulong> tail) =>
        (index, payload, batch) =>
        {
            if (!tail.Contains(index) || index > cipher.AtStart.RaftAppliedIndex)
                return apply(index, payload, batch);
            if (payload.Span is [(byte)Opcode.Bootstrap, ..])
                ResetEpochs(cipher, index, BootstrapEntry.Decode(payload.Span), batch);
            if (!IsOvertakenCutover(payload.Span, batch))
                return apply(index, payload, batch);
            SidecarRow.Write(batch, index, cipher.Sidecar);
            return null;
        };

    /// <summary>
    /// Checks whether a replayed entry that enables encryption carries an outdated writer registration. Upstream
    /// ignores such an entry instead of halting.
    /// </summary>
    private static bool IsOvertakenCutover(ReadOnlySpan<byte> payload, RowBatch batch) =>
        payload is [(byte)Opcode.Rotation, ..]
        && RotationEntry.Decode(payload) is var entry
        && entry.Subtag is RotationSubtag.EnableStorageEnvelope or RotationSubtag.EnableRaftEnvelope
        && WriterRegistry.Judge(batch, entry.Proposer) == RegistrationCase.Rollback;

    private static void ResetEpochs(NodeCipher cipher, ulong index, BootstrapEntry entry, RowBatch batch)
    {
        try
        {
            new BootstrapApplication(cipher, index, batch).RequireSame(entry);
        }
        catch (EncryptionException error)
        {
            throw EncryptionApplier.Halt(index, Opcode.Bootstrap, error);
        }

        var sidecar = cipher.Sidecar;
        cipher.Save(sidecar
            .WithKey(entry.StorageDekId, sidecar.Keys[entry.StorageDekId] with { LocalEpoch = 0 })
            .WithKey(entry.RaftDekId, sidecar.Keys[entry.RaftDekId] with { LocalEpoch = 0 }));
    }
}
