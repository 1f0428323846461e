using System.Collections;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// The distinct markers leaked in one file, with details for the earliest ones. Independent of the order of discovery.
/// </summary>
/// <param name="markers">
/// The number of markers. Partial matches are numbered from here, and are ignored if the whole marker is found.
/// </param>
/// <param name="named">How many sightings are kept.</param>
internal sealed class FileLeaks(DiskImage image, string path, int markers, int named)
{
    private readonly BitArray _seen = new(2 * markers);
    private readonly FirstSightings _wholes = new(named);

    /// <summary>
    /// The earliest partial matches of searched values. They are kept apart so that they never evict a full match,
    /// since a partial match is dropped if its whole value is found.
    /// </summary>
    private readonly FirstSightings _parts = new(named);

    public DiskImage Image => image;

    public string Path => path;

    public int Count { get; private set; }

    /// <summary>The indexes of all markers leaked in the file, fully or partially.</summary>
    public IEnumerable<int> All => Enumerable.Range(0, markers).Where(marker => _seen[marker] || _seen[Other(marker)]);

    /// <summary>The earliest leaks in the file, ordered by <see cref="Sighting.Rank"/>.</summary>
    public IEnumerable<Sighting> First => _wholes.InOrder
        .Concat(_parts.InOrder.Where(part => !_seen[Other(part.Marker)]))
        .OrderBy(entry => (entry.Sighting.Rank, entry.Marker)).Select(entry => entry.Sighting).Take(named);

    public void Add(int marker, Sighting sighting)
    {
        Count += _seen[marker] || _seen[Other(marker)] ? 0 : 1;
        _seen[marker] = true;
        FirstOf(marker).Add(marker, sighting);
    }

    /// <summary>Returns a copy without the leaks that a later capture of the same file also contains.</summary>
    public FileLeaks Without(FileLeaks later)
    {
        var gone = new FileLeaks(image, path, markers, named);
        for (var marker = 0; marker < 2 * markers; marker++)
            gone._seen[marker] = _seen[marker] && !later._seen[marker] && !later._seen[Other(marker)];
        gone.Count = Enumerable.Range(0, markers).Count(marker => gone._seen[marker] || gone._seen[Other(marker)]);
        foreach (var (marker, sighting) in _wholes.InOrder.Concat(_parts.InOrder).Where(entry => gone._seen[entry.Marker]))
            gone.FirstOf(marker).Add(marker, sighting);
        return gone;
    }

    /// <summary>Converts a marker's full-match index to its partial-match index, or the reverse.</summary>
    private int Other(int marker) => marker < markers ? marker + markers : marker - markers;

    private FirstSightings FirstOf(int marker) => marker < markers ? _wholes : _parts;
}
