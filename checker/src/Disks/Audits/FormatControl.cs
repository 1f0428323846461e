using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>
/// The control of the audit's third layer, which reads elastickv's own rows, snapshots and entries. Where it fails, the
/// files get a <see cref="DiskFile.UnknownFormat"/>, and that layer's readers pass them by.
/// </summary>
/// <remarks>
/// Only proof of another format fails it, such as a live row that holds a client's value where no reader finds any.
/// Cleartext, an envelope that does not open and a missing row are no such proof, so harm cannot switch a check off.
/// </remarks>
internal sealed class FormatControl(RunRecord run, DiskKeys keys)
{
    private readonly WrittenValues _written = WrittenValues.In(run);

    // Other checkers report what cannot be read.
    private readonly AuditNotes _ignored = new();

    /// <summary>Returns the run with its disks as the checkers need them. Known formats change nothing.</summary>
    public static RunRecord Apply(RunRecord run)
    {
        if (run.Disks.IsEmpty)
            return run;
        run = run with { Disks = [.. run.Disks.Select(RenamedFiles.Recognize)] };
        using var keys = new DiskKeys(run);
        var unknown = new FormatControl(run, keys).FindUnknown();
        return unknown.Count == 0 ? run : run with
        {
            Disks = [.. run.Disks.Select(image => image with { Files = [.. image.Files.Select(Mark)] })],
        };

        DiskFile Mark(DiskFile file) =>
            unknown.TryGetValue(file, out var format) ? file with { UnknownFormat = format } : file;
    }

    private Dictionary<DiskFile, Unlisted> FindUnknown()
    {
        var sources = run.Disks.SelectMany(ListSources)
            .ToLookup(source => source is SnapshotRows or CopiedSnapshotRows);
        var (stores, snapshots) = (sources[false].ToList(), sources[true].ToList());
        var unknown = new Dictionary<DiskFile, Unlisted>(ReferenceEqualityComparer.Instance);
        var isOneRead = snapshots.Exists(source => source.Survey().Damage.Count == 0);
        foreach (var source in snapshots.Where(source => source.Survey().Damage.Count > 0))
            DiskWalk.Guard(source.Image, _ignored, source.File.Path, () => CheckBody(source.File));

        // Snapshots hold the store's keys.
        var ofStore = CheckRows(stores);
        Add(stores.Select(source => source.File), ofStore);
        Add(snapshots.Select(source => source.File), ofStore ?? CheckRows(snapshots));
        Add(run.Disks.SelectMany(image => new WalLog(image).Files), CheckEntries());
        return unknown;

        // Damage shows at most one of three signs: an unknown magic, a right checksum, and no snapshot that is read.
        void CheckBody(DiskFile file)
        {
            var (magic, isIntact) = (SnapshotFile.FindUnlisted(file), SnapshotFile.IsIntact(file));
            if (isOneRead ? magic is not null && isIntact : magic is not null || isIntact)
                unknown[file] = magic ?? new("snapshots whose rows are framed in an unknown way");
        }

        void Add(IEnumerable<DiskFile> files, Unlisted? format)
        {
            foreach (var file in format is null ? [] : files)
                unknown.TryAdd(file, format!);
        }
    }

    private List<RowSource> ListSources(DiskImage image)
    {
        var sources = new List<RowSource>();
        DiskWalk.Rows(image, _ignored, Add);
        foreach (var file in image.Files)
        {
            DiskWalk.Guard(image, _ignored, file.Path, () =>
            {
                if (Backups.IsSnapshot(file) && SnapshotFile.Begins(file))
                    Add(new CopiedSnapshotRows(image, file));
            });
        }

        return sources;

        void Add(RowSource source)
        {
            source.Survey();
            sources.Add(source);
        }
    }

    private Unlisted? CheckRows(List<RowSource> sources)
    {
        sources = sources.FindAll(source => source.Survey().Damage.Count == 0);
        if (RowSurvey.HaveUnknownKeys(sources.ConvertAll(source => source.Survey())))
            return new("row keys of an unknown encoding");
        if (!_written.All.Any(value => value.IsWhole))
            return null;
        var isMissed = false;
        var rows = sources.SelectMany(source => source.Read())
            .Where(row => row.Kind == RowKind.Version && row.Layout is null or { Family: RowFamily.RedisString });
        foreach (var row in rows)
        {
            if (OpenedRow.Of(row, keys.Ring, _written)?.Value is not null)
                return null;
            isMissed = isMissed
                || HoldsString(OpenedRow.TryOpen(row, keys.Ring, out var plain) ? plain : row.Value.Span);
        }

        return isMissed ? new("strings in rows of an unknown form") : null;
    }

    /// <summary>
    /// Checks that the first entry with a client's value is read as a request. An unknown tag fails nothing here, since
    /// the readers know that they cannot read such an entry.
    /// </summary>
    private Unlisted? CheckEntries()
    {
        var (isMissed, isRead) = (false, run.Canaries.IsEmpty);
        foreach (var image in run.Disks.TakeWhile(_ => !isRead))
            DiskWalk.Guard(image, _ignored, DataPaths.Wal, () => Read(new WalLog(image)));

        return isMissed && !isRead ? new("log entries whose tags have another meaning") : null;

        void Read(WalLog log)
        {
            foreach (var entry in log.Entries().TakeWhile(_ => !isRead))
            {
                if (!OpenedEntries.TryPlain(entry, keys, out var plain)
                    || CarvedFile.SearchOf(run).Find(plain, []).IsEmpty)
                    continue;
                var decoded = DecodedEntry.Inspect(plain);
                isRead = decoded is { Unlisted: not null } or { Claim: not null }
                    || (decoded.IsWhole && EntryFormat.HasRequests(plain));
                isMissed = true;
            }
        }
    }

    private bool HoldsString(ReadOnlySpan<byte> plain) => CarvedFile.SearchOf(run).Find(plain, [])
        .Any(found => found.Canary.Type != CanaryType.Conditional && !CanaryType.IsPart(found.Canary.Type));
}
