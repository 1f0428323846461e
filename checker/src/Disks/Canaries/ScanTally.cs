using System.Collections;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Collects the matches of all scan workers: the canaries found in each location of each image, and the leaks. Its
/// memory use does not grow with disk size.
/// </summary>
internal sealed class ScanTally(
    IReadOnlyList<Marker> markers, int[] ranks, PlacementRules rules, RewrittenCaptures rewritten, LeftBehind leftBehind, BitArray visible)
{
    /// <summary>
    /// The default number of leaks per file that are reported individually. The rest are only counted.
    /// </summary>
    public const int DefaultListedPerFile = 20;

    /// <summary>The maximum number of files whose leaks are reported individually.</summary>
    private const int MaximumFiles = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<(string Node, string Label, Place Place), BitArray> _seen = [];
    private readonly Dictionary<DiskFile, FileLeaks> _leaks = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<DiskFile, FileLeaks> _leftovers = new(ReferenceEqualityComparer.Instance);
    private readonly SortedDictionary<int, Sighting> _unclear = [];
    private long _bytes;

    public int ListedPerFile { get; init; } = DefaultListedPerFile;

    /// <summary>Tells which old cleartext is only left over after a rewrite. Without it, all of it is a leak.</summary>
    public OldCleartext? Old { get; init; }

    public long Bytes => Interlocked.Read(ref _bytes);

    public IReadOnlyCollection<FileLeaks> Leaks => _leaks.Values;

    public IReadOnlyCollection<FileLeaks> Leftovers => _leftovers.Values;

    /// <summary>
    /// The first occurrence of each apparent leak whose bytes could have a harmless source, such as a key name.
    /// </summary>
    public IReadOnlyCollection<Sighting> Unclear => _unclear.Values;

    public void CountBytes(long bytes) => Interlocked.Add(ref _bytes, bytes);

    /// <summary>Records a full match, and a leak if the marker is not allowed at that location.</summary>
    /// <param name="origin">The start of the marker or of its enclosing encoding.</param>
    /// <param name="layer">The enclosing encoding, or null for raw bytes.</param>
    public void Add(Origin origin, Match match, Layer? layer)
    {
        if (IsValueInReply(match.Needle, origin))
            return;
        lock (_lock)
        {
            Seen(origin)[match.Needle] = true;
            var rank = ranks[match.Needle];
            if (rank < 0 || (IsAllowed(rank, origin) && !rewritten.Contains(origin.Image)))
                return;
            if (visible[match.Needle] && markers[match.Needle].Canary is not null)
            {
                _unclear.TryAdd(match.Needle, new Sighting(origin, markers[match.Needle], match.Reversed, layer));
                return;
            }

            LeaksOf(origin, rank).Add(match.Needle, new Sighting(origin, markers[match.Needle], match.Reversed, layer));
        }
    }

    /// <summary>
    /// Reports part of a searched value as a leak, unless that value may be in cleartext at this location.
    /// </summary>
    public void Add(Origin origin, PartMatch part, Layer? layer)
    {
        if (IsValueInReply(part.Value, origin))
            return;
        var rank = ranks[part.Value];
        if (rank < 0 || (IsAllowed(rank, origin) && !rewritten.Contains(origin.Image)) || (visible[part.Value] && markers[part.Value].Canary is not null))
            return;
        var sighting = new Sighting(origin, markers[part.Value], Reversed: false, layer);
        lock (_lock)
            LeaksOf(origin, rank).Add(markers.Count + part.Value, sighting with { Part = part });
    }

    /// <summary>Counts the distinct canaries of a phase found in a location, across all images.</summary>
    public int Count(Place place, string phase) => CountWhere(seen => seen.Place == place, marker => IsOf(marker, phase));

    /// <summary>Counts the distinct canaries of a phase found anywhere in an image.</summary>
    public int Count(DiskImage image, string phase) => CountWhere(seen => IsOf(seen, image), marker => IsOf(marker, phase));

    /// <summary>Checks whether a positive control was found in an image.</summary>
    public bool HasControl(DiskImage image) => CountWhere(seen => IsOf(seen, image), marker => marker.IsControl) > 0;

    private FileLeaks LeaksOf(Origin origin, int rank)
    {
        var isLeftOver = IsAllowed(rank, origin) && Old?.IsLeftOver(origin.Image, origin.Place) == true;
        var files = isLeftOver ? _leftovers : _leaks;
        if (!files.TryGetValue(origin.File, out var leaks))
        {
            var listed = files.Count < MaximumFiles ? ListedPerFile : 0;
            files[origin.File] = leaks = new FileLeaks(origin.Image, origin.File.Path, markers.Count, listed);
        }

        return leaks;
    }

    private bool IsValueInReply(int marker, Origin origin) =>
        origin.Image.Label is CaptureLabel.Replies && markers[marker].Secret is null;

    private bool IsAllowed(int rank, Origin origin) =>
        rules.Allows(rank, origin.Place) || (rank < int.MaxValue && leftBehind.Contains(origin.File, origin.Offset));

    private static bool IsOf((string Node, string Label, Place Place) seen, DiskImage image) => seen.Node == image.Node && seen.Label == image.Label;

    private static bool IsOf(Marker marker, string phase) =>
        marker is { Canary: { } canary, Spelling: null } && string.Equals(canary.Phase, phase, StringComparison.Ordinal);

    private int CountWhere(Func<(string Node, string Label, Place Place), bool> where, Func<Marker, bool> what)
    {
        var all = new BitArray(markers.Count);
        foreach (var (_, seen) in _seen.Where(entry => where(entry.Key)))
            all.Or(seen);
        return Enumerable.Range(0, markers.Count).Count(marker => all[marker] && what(markers[marker]));
    }

    private BitArray Seen(Origin origin)
    {
        var key = (origin.Image.Node, origin.Image.Label, origin.Place);
        if (!_seen.TryGetValue(key, out var seen))
            _seen[key] = seen = new BitArray(markers.Count);
        return seen;
    }
}
