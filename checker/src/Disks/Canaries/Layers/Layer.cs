namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>One level in a chain of nested encodings or compression formats.</summary>
/// <param name="Name">The display name, such as <c>base64</c> or <c>a gzip stream</c>.</param>
/// <param name="Outer">The enclosing layer, or null for the outermost.</param>
internal sealed record Layer(string Name, Layer? Outer)
{
    /// <summary>The maximum nesting depth searched. Deeper nesting makes the result unknown.</summary>
    public const int MaximumDepth = 12;

    /// <summary>Text encodings that are nested deeper than this count against the file's budget.</summary>
    public const int FreeEncodings = 4;

    /// <summary>
    /// The number of quoting layers (see <see cref="HalvesRuns"/>) that do not count toward <c>MaximumDepth</c>.
    /// </summary>
    public const int FreeHalvings = 32;

    /// <summary>
    /// Checks whether an encoding escapes a character by doubling it. A long run of that character can be decoded many
    /// times over, so it looks deeply nested.
    /// </summary>
    public static bool HalvesRuns(string name) => name is EscapedText.Name or QuotedText.Csv or QuotedText.Sql;

    /// <summary>Whether the outermost encoding leaves most characters as they are.</summary>
    public bool BeginsWithEscapes => Outer?.BeginsWithEscapes ?? (Name == PercentText.Name || HalvesRuns(Name));

    public override string ToString() => Outer is null ? Name : $"{Name} inside {Outer}";
}
