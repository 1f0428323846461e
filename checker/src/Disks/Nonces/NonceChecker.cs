using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Checks the nonces in all disk captures (K3, spec §14.0). No nonce may repeat under a key, except in copies of a row.
/// Each must name a registered writer and epoch. Nodes must encrypt applied rows with their own nonces.
/// </summary>
/// <param name="most">The maximum number of nonces compared. Exceeding it makes the result inconclusive.</param>
internal sealed class NonceChecker(int most = NonceLedger.MaximumNonces) : IConcurrentChecker
{
    /// <summary>
    /// The number of rows with other nodes' nonces from which a node is reported for sharing ciphertext.
    /// </summary>
    private const int ManyForeignRows = 20;

    public string Name => "nonces";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        using var ledger = new NonceLedger(most);
        using var keys = new DiskKeys(run);
        var written = WrittenValues.In(run);
        var wraps = new WrapNonces(run, notes);
        var clusters = ClusterDisks.Split(run);
        foreach (var cluster in clusters)
            CheckCluster(cluster, written, ledger, wraps, notes, cancellationToken);

        // Copies are checked only for reuse: their writers need not be in any registry that is left.
        var copies = new NonceCollector(run, keys, new KnownWriters(), new Origins(keys, written), ledger, notes);
        foreach (var (image, file) in run.Disks.SelectMany(image => image.Files, (image, file) => (image, file)))
            DiskWalk.Guard(image, notes, file.Path, () => copies.Copy(image, file, cancellationToken));
        foreach (var image in run.Disks.Where(ClusterDisks.IsBackup))
            DiskWalk.Rows(image, notes, source => copies.Rows(source, cancellationToken));
        foreach (var image in run.Disks)
            wraps.AddSidecars(image);

        notes.Count("nonces", ledger.Count);
        if (ledger.Dropped > 0)
            notes.Doubt(new Finding(EvidenceKinds.TooManyNonces,
                $"{ledger.Dropped} nonces beyond the limit of {most} were not compared"));
        if (run.PhasesReached.Contains(Phase.Phase1) && ledger.Count == 0 && clusters.Count > 0)
            notes.Doubt(new Finding(EvidenceKinds.ControlDark,
                "positive control not found: phase 1 was reached, but no disk has a nonce"));
        return notes.Result();
    }

    private static void CheckCluster(
        RunRecord run,
        WrittenValues written,
        NonceLedger ledger,
        WrapNonces wraps,
        AuditNotes notes,
        CancellationToken cancellationToken)
    {
        using var keys = new DiskKeys(run);
        CheckKeys(keys, notes);
        var groups = new RaftGroups(run);
        var writers = KnownWriters.Of(groups.DefaultRun, keys);
        var collector = new NonceCollector(run, keys, writers, new Origins(keys, written), ledger, notes);
        var duties = NodeDuties.Of(run);

        // One ledger serves all groups, because they share keys and each node's counter.
        groups.CheckEach(notes, (group, groupKeys) =>
        {
            foreach (var (whole, image) in run.Disks.Zip(group.Run.Disks))
            {
                cancellationToken.ThrowIfCancellationRequested();
                Collect(image, keys.IdentityOf(whole), collector, groupKeys, notes, duties.IsSettled(image));
            }
        });
        CheckWriters(collector, writers, keys, notes);
        foreach (var image in groups.DefaultRun.Disks)
            wraps.AddLog(image, keys);
    }

    private static void Collect(
        DiskImage image, NodeIdentity identity, NonceCollector collector, DiskKeys keys, AuditNotes notes, bool isAtRest)
    {
        var own = identity.Short;
        long ownRows = 0, foreignRows = 0, mixedRows = 0;
        var store = new StoreNonces(image, identity.IsKnown ? own : null, notes);
        DiskWalk.Rows(image, notes, source =>
        {
            long ownHere = 0, foreignHere = 0;
            foreach (var row in source.Read())
            {
                var nonce = collector.Row(source, row);
                if (nonce is null)
                    continue;
                _ = nonce.Value.Node == own ? ownHere++ : foreignHere++;
                store.Take(source, row, nonce.Value);
            }

            // Ignore a snapshot that holds only other nodes' rows: it may be a download that was never installed.
            mixedRows += ownHere > 0 ? foreignHere : 0;
            (ownRows, foreignRows) = (ownRows + ownHere, foreignRows + foreignHere);
        });
        store.Check();
        var first = ulong.MaxValue;
        var log = DiskWalk.Entries(image, notes, entry =>
        {
            first = Math.Min(first, entry.Index);
            collector.Entry(image, entry);
        });
        // A node that was stopped may have stored a snapshot of another that it had not installed yet.
        var firstEncrypted = keys.IsDefaultGroup ? keys.StorageCutover : LoggedVersions.First;
        var appliedAll = isAtRest && !log.InstalledSnapshot && first <= firstEncrypted;
        if (identity.IsKnown && appliedAll && (ownRows == 0 ? foreignRows : mixedRows) >= ManyForeignRows)
        {
            notes.Violation(new Finding(ExposureKinds.SharedCiphertext,
                $"{image.Node} applied its log itself, but {foreignRows} of its {foreignRows + ownRows} encrypted rows "
                    + "carry nonces of other nodes")
            {
                Node = image.Node,
                Capture = image.Label,
            });
        }
    }

    private static void CheckKeys(DiskKeys keys, AuditNotes notes)
    {
        foreach (var same in keys.Ring.Keys.GroupBy(key => key.Fingerprint).Where(group => group.Count() > 1))
        {
            var ids = string.Join(" and ", same.Select(key => $"{key.Id} ({key.Purpose})"));
            notes.Violation(new Finding(ExposureKinds.KeyReused, $"keys {ids} have the same key material"));
        }
    }

    private static void CheckWriters(NonceCollector collector, KnownWriters writers, DiskKeys keys, AuditNotes notes)
    {
        notes.Count("writers", writers.Count);
        foreach (var (writer, first) in collector.Writers)
        {
            var lastSeen = writers.LastSeen(writer.KeyId, writer.Node);
            if (lastSeen >= writer.Epoch)
                continue;
            if (MaySealUnregistered(writer, keys))
            {
                notes.Count("unregistered-epochs");
                continue;
            }

            var why = lastSeen is null ? "but that node never registered under this key" : $"but that node's highest registered epoch is {lastSeen}";
            notes.Violation(collector.WithOrigin(
                new Finding(KeyStateKinds.NonceUnregistered, $"a nonce under key {writer.KeyId} names node {writer.Node:x4} in epoch {writer.Epoch}, {why}")
                {
                    Fact = lastSeen is null ? null : FindingFact.EarlierEpochRegistered,
                    Node = first.Image.Node,
                    Capture = first.Image.Label,
                    File = first.File,
                    Offset = first.Offset,
                },
                first));
        }
    }

    /// <summary>
    /// Checks whether a node may use a nonce epoch that it never registered. This requires a storage key, and an epoch
    /// that the node's sidecar has reached. Replicas encrypt rows before their registration commits (spec §5.6), and a
    /// rotation or stop can prevent that commit.
    /// </summary>
    private static bool MaySealUnregistered((uint KeyId, ushort Node, ushort Epoch) writer, DiskKeys keys) =>
        keys.Ring.Find(writer.KeyId) is { Purpose: KeyPurpose.Storage } && keys.EpochOf(writer.Node, writer.KeyId) >= writer.Epoch;
}
