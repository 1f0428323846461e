namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>The slice of a canary or key that is used as its search pattern.</summary>
/// <param name="Bytes">Between <see cref="NeedleIndex.MinimumNeedle"/> and <see cref="NeedleIndex.MaximumNeedle"/> bytes of the marker.</param>
/// <param name="Offset">Where they begin in the marker.</param>
internal readonly record struct Needle(ReadOnlyMemory<byte> Bytes, int Offset);
