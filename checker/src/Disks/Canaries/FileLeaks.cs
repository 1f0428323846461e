using System.Collections;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// What stands in one file where it must not: each marker once, those that stand first in the file with their sighting. The same whatever the order in which they are found.
/// </summary>
/// <param name="image">The image that the file is in.</param>
/// <param name="path">Its path there.</param>
/// <param name="markers">How many markers there are; their parts are numbered behind them. Of a marker that stands in the file as a whole, parts are no news.</param>
/// <param name="named">How many sightings are kept.</param>
internal sealed class FileLeaks(DiskImage image, string path, int markers, int named)
{
    private readonly BitArray _seen = new(2 * markers);
    private readonly FirstSightings _wholes = new(named);

    /// <summary>A part takes no place of a whole, for the whole that it belongs to may still be found.</summary>
    private readonly FirstSightings _parts = new(named);

    public DiskImage Image => image;

    public string Path => path;

    /// <summary>How many different markers.</summary>
    public int Count { get; private set; }

    /// <summary>The numbers of those markers.</summary>
    public IEnumerable<int> All => Enumerable.Range(0, markers).Where(marker => _seen[marker] || _seen[Other(marker)]);

    /// <summary>The first of them, by <see cref="Sighting.Rank"/>.</summary>
    public IEnumerable<Sighting> First => _wholes.InOrder
        .Concat(_parts.InOrder.Where(part => !_seen[Other(part.Marker)]))
        .OrderBy(entry => (entry.Sighting.Rank, entry.Marker)).Select(entry => entry.Sighting).Take(named);

    public void Add(int marker, Sighting sighting)
    {
        Count += _seen[marker] || _seen[Other(marker)] ? 0 : 1;
        _seen[marker] = true;
        FirstOf(marker).Add(marker, sighting);
    }

    /// <summary>The same without what an image of a later moment shows in that file, too.</summary>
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

    /// <summary>The whole of a part, and the part of a whole.</summary>
    private int Other(int marker) => marker < markers ? marker + markers : marker - markers;

    private FirstSightings FirstOf(int marker) => marker < markers ? _wholes : _parts;
}
