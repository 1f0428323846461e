using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Checks the rows of additional stores declared in the format inventory. They have no Raft index, so the cutover is
/// inferred from timestamps in the node's main stores.
/// </summary>
internal static class AddedStores
{
    /// <summary>The lower bound of a plausible hybrid logical clock timestamp.</summary>
    private const ulong SmallestTimestamp = 1UL << 40;

    public static void Check(DiskImage image, Lazy<RowAuditor> rows, AuditNotes notes)
    {
        var cutover = new Lazy<ulong?>(() => FindCutover(image));
        foreach (var file in image.Files)
        {
            if (ListedPaths.StoreOf(file) is { } folder
                && ListedPaths.Find(Topic.Store, folder) is { Place: not null } line)
                DiskWalk.Guard(image, notes, file.Path, () => CheckFile(new PebbleRows(image, file), line));
        }

        void CheckFile(PebbleRows source, InventoryLine line)
        {
            if (PebbleFolder.IsUnfinished(image, source.File))
                return;
            notes.NotApplicable("added-stores", $"the rows of {line.Citation} were not compared with a log or replica");
            foreach (var row in source.Read())
            {
                rows.Value.Check(source, row);
                if (row is { Kind: RowKind.Version, Header.Flags: RowHeader.ClearLive } && cutover.Value is { } since
                    && (row.CommitTimestamp >= since || row.CommitTimestamp < SmallestTimestamp))
                {
                    rows.Value.Report(source, row, ExposureKinds.ClearAfterCutover, "is in cleartext, although its "
                        + $"timestamp is not from before the storage cutover; its store is {line.Citation}");
                }
            }

            notes.Unreadable(image, source.File.Path, source.Damage);
        }
    }

    /// <summary>
    /// Estimates when encryption began: the commit timestamp of the first encrypted row after the last cleartext row.
    /// </summary>
    private static ulong? FindCutover(DiskImage image)
    {
        var lastClear = 0UL;
        ulong? first = null;
        Visit(RowHeader.ClearLive, timestamp => lastClear = Math.Max(lastClear, timestamp));
        Visit(RowHeader.SealedLive, timestamp =>
            first = timestamp <= lastClear || first < timestamp ? first : timestamp);
        return first;

        void Visit(byte flags, Action<ulong> visit) => DiskWalk.Rows(image, new AuditNotes(), source =>
        {
            foreach (var row in source.Read().Where(row => row.Kind == RowKind.Version && row.Header.Flags == flags))
                visit(row.CommitTimestamp);
        });
    }
}
