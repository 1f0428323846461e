using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>Checks that backups are complete, and that each row of a copied snapshot is valid and decrypts.</summary>
internal sealed class BackupChecker : IChecker
{
    public string Name => "backups";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        using var keys = new DiskKeys(run);
        var rows = new Lazy<RowAuditor>(() => CreateAuditor(run, keys, notes));
        var added = new AddedStores(run, rows, notes);
        foreach (var image in run.Disks)
        {
            var isBackup = ClusterDisks.IsBackup(image);
            added.Check(image);
            foreach (var dump in LogicalDump.FindAll(image))
                DiskWalk.Guard(image, notes, dump.Folder, () => CheckDump(run, image, dump, notes));
            foreach (var file in image.Files)
            {
                cancellationToken.ThrowIfCancellationRequested();
                DiskWalk.Guard(image, notes, file.Path, () =>
                {
                    if (OffloadManifest.IsManifest(file))
                        CheckManifest(image, file, notes);
                    else if (Backups.IsSnapshot(file) || (isBackup && Places.Of(file.KnownPath) == Place.Snapshots))
                        CheckSnapshot(new CopiedSnapshotRows(image, file), rows.Value, notes, cancellationToken);
                });
            }
        }

        if (rows.IsValueCreated)
            rows.Value.Claims.Close();
        if (rows.IsValueCreated && notes.Counted("sealed-rows") + notes.Counted("opened-rows") == 0
            && run.PhasesReached.Contains(Phase.Phase1)
            && run.Disks.All(ClusterDisks.IsBackup))
        {
            notes.Doubt(new Finding(
                EvidenceKinds.ControlDark,
                "positive control not found: phase 1 was reached, but no snapshot has an encrypted row"));
        }

        return notes.Result();
    }

    /// <summary>Creates a row auditor without Raft log data, because a backup has no known log position.</summary>
    private static RowAuditor CreateAuditor(RunRecord run, DiskKeys keys, AuditNotes notes)
    {
        var written = WrittenValues.In(run);
        var none = run with { Disks = [] };
        var retired = new RetiredKeys(none, keys, Rotations.Of(none, keys, CommittedLog.Of(none)));
        return new RowAuditor(
            keys, NodeDuties.Of(none), written, new Origins(keys, written), retired, new LogWrites(), notes);
    }

    private static void CheckSnapshot(
        CopiedSnapshotRows source, RowAuditor rows, AuditNotes notes, CancellationToken cancellationToken)
    {
        UnknownPlaces.Name(source.File, notes);
        if (source.File.UnknownFormat is not null)
        {
            rows.CheckEnvelopes(source);
            return;
        }

        notes.Count("row-files");
        notes.Count("backup-snapshots");
        notes.NotApplicable(
            "backup-index",
            "the rows of copied snapshots were not compared with a log or a replica, so cleartext from after the "
                + "cutover is found only by its values");
        notes.Provisionally(CheckRows, source.IsIntact);
        notes.Unreadable(source.Image, source.File.Path, source.Damage);

        void CheckRows()
        {
            foreach (var row in source.Read())
            {
                cancellationToken.ThrowIfCancellationRequested();
                rows.Check(source, row);
            }
        }
    }

    private static void CheckManifest(DiskImage image, DiskFile manifest, AuditNotes notes)
    {
        var payload = OffloadManifest.ReadPayloadName(manifest);
        if (!image.Files.Any(file => file.Name == payload))
            notes.Doubt(About(image, manifest.Path, EvidenceKinds.PartMissing,
                $"the offloaded snapshot {payload} is missing"));
    }

    private static void CheckDump(RunRecord run, DiskImage image, LogicalDump dump, AuditNotes notes)
    {
        var folder = dump.Folder;
        var exposure = $"the logical dump {folder} of {image.Node} has all its {dump.Files.Count} files in cleartext";
        notes.Count("dump-files", dump.Files.Count);
        notes.Unsupported("logical-dump", $"elastickv does not encrypt dumps or their archives: {exposure}");
        if (run.Canaries.IsEmpty)
        {
            const string Remedy = "pass --canaries to find out whether its values are from after the cutover";
            notes.Doubt(About(image, folder, EvidenceKinds.CleartextDump, $"{exposure}: {Remedy}"));
        }

        foreach (var path in dump.FindDamagedFiles())
            notes.Doubt(About(image, path, EvidenceKinds.PartMissing,
                $"{path} is missing, or differs from the dump's checksum"));
    }

    private static Finding About(DiskImage image, string file, string kind, string message) =>
        new(kind, message) { Node = image.Node, Capture = image.Label, File = file };
}
