using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>A marker that stands where it must not.</summary>
/// <param name="Origin">Where it begins, or what it is encoded in.</param>
/// <param name="Marker">What was found.</param>
/// <param name="Reversed">Whether it stands there backwards.</param>
/// <param name="Layer">What it is encoded in; null when it stands there as it is.</param>
internal sealed record Sighting(Origin Origin, Marker Marker, bool Reversed, Layer? Layer)
{
    /// <summary>If not all of it stands there: where the part begins and how long it is, in bytes.</summary>
    public (int Start, int Length)? Part { get; init; }

    /// <summary>One escape makes a text show all its plain values again, at its own offset. So those come last.</summary>
    public (bool IsEscaped, long Offset) Rank => (Layer?.BeginsWithEscapes == true, Origin.Offset);
}
