using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Finds cleartext in the rows outside a node's own store and snapshots: in scratch stores, copies, and the stores that
/// a project lists. They have no Raft index, so the cutover is inferred from the timestamps in the nodes' own stores.
/// </summary>
internal sealed class AddedStores(RunRecord run, Lazy<RowAuditor> rows, AuditNotes notes)
{
    /// <summary>The lower bound of a plausible hybrid logical clock timestamp.</summary>
    private const ulong SmallestTimestamp = 1UL << 40;

    /// <summary>The keys of the versions that the nodes' own stores and snapshots hold in cleartext.</summary>
    private readonly HashSet<UInt128> _clear = [];

    private Lazy<ulong?> Cutover => field ??= new(FindCutover);

    public void Check(DiskImage image)
    {
        if (RowSources.AreUnknown(run.Disks))
            return;
        foreach (var file in image.Files.Where(file => file is { Length: > 0, UnknownFormat: null }))
        {
            // A kill may tear a scratch file. The search for values says if it cannot be read.
            var line = ListedPaths.StoreOf(file) is { } folder ? ListedPaths.Find(Topic.Store, folder) : null;
            DiskWalk.Guard(image, line?.Place is null ? new AuditNotes() : notes, file.Path, () =>
            {
                if (Open(image, file) is { } source && (line?.Place is not null || Cutover.Value is not null))
                    CheckFile(source, line?.Place is null ? null : line);
            });
        }
    }

    private static RowSource? Open(DiskImage image, DiskFile file) => Places.Of(file.KnownPath) switch
    {
        Place.Store or Place.RaftLog => null,
        Place.Snapshots when SnapshotFile.IndexOf(file) is not null => null,
        _ when SnapshotFile.Begins(file) => new CopiedSnapshotRows(image, file),
        _ when PebbleFolder.IsUnfinished(image, file) => null,
        _ when RowSources.IsPebbleLog(file) || TableFile.IsTable(file) => new PebbleRows(image, file),
        _ when SqlitePages.IsDatabase(file) => new SqliteRows(image, file, RowSources.SqliteWalOf(image, file)),
        _ => null,
    };

    /// <param name="line">The project's line for the store, which subjects it to every check of rows.</param>
    private void CheckFile(RowSource source, InventoryLine? line)
    {
        var foreign = 0L;
        foreach (var row in source.Read())
        {
            if (line is not null)
                rows.Value.Check(source, row);
            if (row.Kind == RowKind.Version && row.HasTimestamp && row.Header.IsLegal)
                CheckVersion(source, row, line);
            else if (row.Layout is not { HasVersions: false } && row.Value.Span is not [RowHeader.SealedLive, ..])
                foreign += row.Value.Length;
        }

        if (line is not null)
        {
            notes.NotApplicable("added-stores", $"the rows of {line.Citation} were not compared with a log or replica");
            notes.Unreadable(source.Image, source.File.Path, source.Damage);
        }
        else if (foreign > MetadataSize.Harmless)
        {
            Doubt(source, $"has {foreign} bytes in rows of an unknown form, outside any envelope");
        }
    }

    private void CheckVersion(RowSource source, StoredRow row, InventoryLine? line)
    {
        if (row.Header.Flags != RowHeader.ClearLive || Cutover.Value is not { } since
            || (row.CommitTimestamp < since && row.CommitTimestamp >= SmallestTimestamp))
            return;

        // A rewrite seals old rows, which a copy from before it rightly has in cleartext.
        if (line is null && (row.IsBookkeeping || row.IsRouteCatalog || _clear.Contains(RowDigest.OfKey(row))
            || run.PhasesReached.Contains(Phase.Rewritten) || run.Timeline.Any(CanaryScanChecker.MayRewrite)))
            return;
        const string Late = "in cleartext, although its timestamp is not from before the storage cutover";

        // So does a node that replays its log, and only the other nodes' disks show that.
        if (line is null && run.Disks.All(image => image.Node == source.Image.Node))
            Doubt(source, $"has a row of {PrintableKey.Of(row.UserKey.Span)} {Late}");
        else
            rows.Value.Report(source, row, ExposureKinds.ClearAfterCutover,
                $"is {Late}; it is in {line?.Citation ?? source.File.Path}");
    }

    private void Doubt(RowSource source, string what) => notes.Doubt(
        new Finding(EvidenceKinds.BytesUnexplained, $"{source.File.Path} of {source.Image.Node} {what}")
        {
            Node = source.Image.Node,
            Capture = source.Image.Label,
            File = source.File.Path,
        });

    /// <summary>
    /// Estimates when encryption began: the commit timestamp of the first encrypted row after the last cleartext row.
    /// </summary>
    private ulong? FindCutover()
    {
        var lastClear = 0UL;
        ulong? first = null;
        Visit(RowHeader.ClearLive, row =>
        {
            _clear.Add(RowDigest.OfKey(row));
            lastClear = Math.Max(lastClear, row.CommitTimestamp);
        });
        Visit(RowHeader.SealedLive, row =>
            first = row.CommitTimestamp <= lastClear || first < row.CommitTimestamp ? first : row.CommitTimestamp);
        return first;

        void Visit(byte flags, Action<StoredRow> visit)
        {
            foreach (var image in run.Disks)
            {
                DiskWalk.Rows(image, new AuditNotes(), source =>
                {
                    foreach (var row in source.Read()
                        .Where(row => row.Kind == RowKind.Version && row.Header.Flags == flags))
                        visit(row);
                });
            }
        }
    }
}
