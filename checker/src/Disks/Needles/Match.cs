namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>An occurrence of a search pattern, forward or reversed.</summary>
/// <param name="Needle">The pattern's index.</param>
/// <param name="Position">The lowest offset of the matched bytes.</param>
internal readonly record struct Match(int Needle, int Position, bool Reversed);
