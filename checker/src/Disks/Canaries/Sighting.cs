using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>An occurrence of a canary or key in a location that must not contain it.</summary>
/// <param name="Origin">The start of the marker or of its enclosing encoding.</param>
/// <param name="Layer">The enclosing encoding, or null for raw bytes.</param>
internal sealed record Sighting(Origin Origin, Marker Marker, bool Reversed, Layer? Layer)
{
    /// <summary>The part or trace of the marker that matched, or null for a full match.</summary>
    public PartMatch? Part { get; init; }

    /// <summary>
    /// The sort key for reporting. Matches found by decoding escapes come last, because they may repeat a raw match
    /// with a less precise offset.
    /// </summary>
    public (bool IsEscaped, long Offset) Rank => (Layer?.BeginsWithEscapes == true, Origin.Offset);
}
