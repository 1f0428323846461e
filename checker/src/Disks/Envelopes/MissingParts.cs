using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Reports required parts of a node's data folder (spec §12.5) that a disk image lacks, making the result inconclusive.
/// Images with none of the folder's marker files are treated as loose files and skipped.
/// </summary>
internal sealed class MissingParts(
    DiskKeys keys,
    NodeDuties duties,
    CaptureMoments moments,
    AuditNotes notes,
    LogWrites? writes = null)
{
    /// <summary>
    /// The number of entries by which an idle node's recorded applied index may trail its commit index.
    /// </summary>
    private const ulong InFlight = 64;

    /// <summary>The disks of the run. A marker that is unreadable on all of several has a new format.</summary>
    public IReadOnlyList<DiskImage> Disks { get; init; } = [];

    /// <param name="log">Its Raft log, read to its end.</param>
    /// <param name="applied">The highest index that its store notes as applied, 0 if it has none.</param>
    /// <param name="snapshot">The highest applied index in its snapshots.</param>
    public void Check(DiskImage image, WalLog log, ulong applied, ulong snapshot)
    {
        if (!FolderMarks.HasAny(image))
            return;
        foreach (var mark in FolderMarks.Missing(image))
            Missing(image, mark);
        if (!Places.Has(image, Place.Store))
            Missing(image, "its store (fsm.db)");
        if (log.Files.Count == 0)
            Missing(image, "its Raft log (wal)");
        if (PebbleFolder.UnknownFormat(image) is var (marker, version))
            notes.UnknownFormat(image, marker.Path, 0, new(
                $"Pebble format major version {version}", Versions.Suggest(Versions.Pebble, version)));
        foreach (var name in PebbleFolder.Missing(image))
            Missing(image, name);
        var lacking = moments.IsLast(image) ? PebbleFolder.MissingContent(image) : PebbleFolder.MissingTables(image);
        foreach (var what in lacking)
            Missing(image, what);
        var runs = log.Terms.Runs;
        foreach (var (from, to) in log.Holes())
            Missing(image, $"entries {from} to {to} of its Raft log");

        foreach (var (from, to) in StoreGaps.Of(image))
            Missing(image, $"{to - from} operations of its store (sequence numbers {from} to {to - 1})");

        // While a node runs, its store is copied later than its log.
        if (!moments.IsLast(image))
            return;
        foreach (var file in image.Files)
            DiskWalk.Guard(image, notes, file.Path, () => CheckSmallFile(image, file));
        var last = runs.Count == 0 ? 0 : runs[^1].Last;
        var known = Math.Max(snapshot, log.Committed);
        var reached = Math.Max(Math.Max(applied, known), keys.AppliedIndexOf(image));
        if (log.Files.Count > 0 && Math.Max(last, Received(image, log, applied)) < reached)
            Missing(image, $"entries {last + 1} to {reached} of its Raft log, which it has applied");
        if (duties.IsSettled(image) && applied > 0 && applied + InFlight + (writes?.IdleBetween(applied, known) ?? 0) < known)
            Missing(image,
                $"its store's writes after index {applied} (its committed log or its snapshots reach index {known})");
        if (log.NewestSnapshot <= 1 || FolderMarks.HasOtherNames(image))
            return;
        var token = $"-{log.NewestSnapshot:x16}{DataPaths.TokenExtension}";
        if (!image.Files.Any(file => file.Name.EndsWith(token, StringComparison.Ordinal)))
            Missing(image, $"the Raft snapshot at index {log.NewestSnapshot}, which its log refers to");
        else if (!image.Files.Any(file => SnapshotFile.IndexOf(file) == log.NewestSnapshot))
            Missing(image, $"the store snapshot at index {log.NewestSnapshot}, which its Raft snapshot refers to");
    }

    /// <summary>
    /// Returns the index of a snapshot that the node installed just before it stopped and that its WAL does not record
    /// yet, or 0.
    /// </summary>
    private static ulong Received(DiskImage image, WalLog log, ulong applied) => image.Files.Select(SnapshotFile.IndexOf).OfType<ulong>()
        .Where(index => applied > log.Committed && log.NewestSnapshot > 0 && index > log.NewestSnapshot)
        .Where(index => !image.Files.Any(file => SnapshotToken.Of(file)?.Index == index))
        .DefaultIfEmpty().Max();

    private void CheckSmallFile(DiskImage image, DiskFile file)
    {
        if (SmallFiles.FindUnlisted(file) is { } format)
            notes.SwitchOff(BlindChecks.KnownFiles, format);
        else if (SmallFiles.IsDamaged(file) && HasOnlyUnknown(file.Name))
            notes.SwitchOff(BlindChecks.KnownFiles, new($"the content of {file.Name}"));
        else if (SmallFiles.IsDamaged(file) || PebbleFolder.IsDamaged(file))
            notes.Doubt(
                new Finding(
                    EvidenceKinds.Unreadable,
                    $"{file.Path} of {image.Node} cannot be read, so its contents were not checked")
                {
                    Node = image.Node,
                    Capture = image.Label,
                    File = file.Path,
                });
    }

    private bool HasOnlyUnknown(string name) =>
        Disks.SelectMany(image => image.Files).Where(file => file.Name == name).ToList() is { Count: > 1 } copies
        && copies.TrueForAll(SmallFiles.IsDamaged);

    private void Missing(DiskImage image, string what) =>
        notes.Doubt(new Finding(EvidenceKinds.PartMissing, $"the disk of {image.Node} ({image.Label}) is missing {what}: that part was not checked") { Node = image.Node, Capture = image.Label });
}
