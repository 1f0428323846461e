namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>A part of a value found in a text.</summary>
/// <param name="Value">The value's index.</param>
/// <param name="Start">Where in the value the part begins.</param>
/// <param name="Position">Its offset in the text.</param>
internal readonly record struct PartMatch(int Value, int Start, int Position, int Length)
{
    /// <summary>What was found in place of a part, such as <c>the SHA-256 of</c> the value; or null.</summary>
    public string? Trace { get; init; }
}
