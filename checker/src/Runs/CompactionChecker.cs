using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that nodes take snapshots at about the configured interval, and delete obsolete WAL segments and snapshots,
/// which retain cleartext and old keys.
/// </summary>
/// <param name="snapshotCount">The number of entries between two snapshots that the nodes were given.</param>
/// <param name="retained">The number of entries that may be kept before a snapshot.</param>
internal sealed class CompactionChecker(ulong snapshotCount, ulong retained) : IChecker
{
    public const string Title = "compaction";

    /// <summary>
    /// How late a snapshot may be, since writing one takes time: <c>LateIntervals</c> snapshot intervals plus
    /// <c>LateEntries</c> log entries.
    /// </summary>
    private const ulong LateIntervals = 4, LateEntries = 500;

    /// <summary>
    /// The number of obsolete WAL segments tolerated. etcd always keeps five, and purges in the background.
    /// </summary>
    private const int SpareSegments = 8;

    /// <summary>
    /// The number of snapshots tolerated: the three that nodes keep, plus three left by crashes and transfers until the
    /// next purge.
    /// </summary>
    private const int MaxSnapshots = 6;

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var replicas = run.Timeline.Where(happened => happened.Data is ReplicaObserved).ToList();
        var images = run.Disks.Where(NodeDuties.Of(run).IsSettled).ToList();
        ImmutableArray<Finding> findings =
        [
            .. replicas.Select(FindMissingSnapshot).OfType<Finding>(),
            .. images.SelectMany(ByGroup).Select(FindObsoleteSegments).OfType<Finding>(),
            .. images.SelectMany(ByGroup).Select(FindObsoleteSnapshots).OfType<Finding>(),
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("replicas", replicas.Count).Add("images", images.Count);
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    /// <summary>Splits an image by Raft group, since each group has its own log indexes.</summary>
    private static IEnumerable<DiskImage> ByGroup(DiskImage image) =>
        image.Files.GroupBy(file => Places.GroupOf(file.KnownPath)).Select(files => image with { Files = [.. files] });

    /// <summary>
    /// Lists the segments (<c>SEQUENCE-INDEX.wal</c>) or snapshots (<c>INDEX.fsm</c>) in one location, with the index
    /// from each name.
    /// </summary>
    private static List<(DiskFile File, ulong Index)> Indexed(DiskImage image, Place place, string extension) =>
    [
        .. from file in image.Files
           where Places.Of(file.KnownPath) == place && file.Name.EndsWith(extension, StringComparison.Ordinal)
           let digits = file.Name[..^extension.Length].Split('-')[^1]
           let index = ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var number) ? number : (ulong?)null
           where index is not null
           orderby file.Name
           select (file, index.Value),
    ];

    /// <summary>
    /// Reports a node that keeps too many snapshots. <c>.fsm</c> files newer than the latest <c>.snap</c> are not
    /// counted, since they were only received and may still be needed.
    /// </summary>
    private static Finding? FindObsoleteSnapshots(DiskImage image)
    {
        var valid = Indexed(image, Place.Other, DataPaths.TokenExtension);
        var newest = valid.Select(snapshot => snapshot.Index).DefaultIfEmpty().Max();
        var kept = Indexed(image, Place.Snapshots, DataPaths.SnapshotExtension).Where(data => data.Index <= newest)
            .Concat(valid)
            .GroupBy(snapshot => Path.GetDirectoryName(snapshot.File.Path), StringComparer.Ordinal)
            .FirstOrDefault(folder => folder.Skip(MaxSnapshots).Any());
        if (kept is null)
            return null;
        var (file, oldest) = kept.First();
        var message = $"{image.Node} keeps {kept.Count()} snapshots in {kept.Key}, of entries {oldest} to {newest}.";
        return new Finding(ResourceKinds.SnapshotsKept, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = file.Path,
        };
    }

    private Finding? FindMissingSnapshot(RunEvent happened)
    {
        var replica = (ReplicaObserved)happened.Data!;
        if (replica.Applied <= replica.Snapshot + (snapshotCount * LateIntervals) + LateEntries)
            return null;
        var newest = replica.Snapshot == 0 ? "it has no snapshot" : $"its newest snapshot is of entry {replica.Snapshot}";
        var message = $"{happened.Nodes[0]} has applied entry {replica.Applied}{replica.InGroup}, but {newest}, "
            + $"although it was told to take one every {snapshotCount} entries.";
        return new Finding(ResourceKinds.LogNotTruncated, message)
        {
            Node = happened.Nodes[0],
            Time = happened.Time,
            Variant = "no snapshot",
        };
    }

    /// <summary>
    /// Reports a node that keeps too many obsolete WAL segments. A segment is obsolete if it predates the entries
    /// retained before the oldest snapshot.
    /// </summary>
    private Finding? FindObsoleteSegments(DiskImage image)
    {
        var segments = Indexed(image, Place.RaftLog, DataPaths.SegmentExtension);
        var oldest = Indexed(image, Place.Snapshots, DataPaths.SnapshotExtension).Select(snapshot => snapshot.Index)
            .DefaultIfEmpty().Min();
        var obsolete = segments.Skip(1).Count(next => next.Index + retained < oldest);
        if (obsolete <= SpareSegments)
            return null;
        var message = $"{image.Node} keeps {obsolete} log segments from before its oldest snapshot, which is of entry {oldest}.";
        return new Finding(ResourceKinds.LogNotTruncated, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = segments[0].File.Path,
            Variant = "segments kept",
        };
    }
}
