namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>How bytes are wrapped in a file: the encoding they stand in, and what that stands in.</summary>
/// <param name="Name">In an operator's words: <c>base64</c>, <c>a gzip stream</c>.</param>
/// <param name="Outer">What it stands in; null for the file itself.</param>
internal sealed record Layer(string Name, Layer? Outer)
{
    /// <summary>Deeper layers are not searched, and make the result unknown.</summary>
    public const int MaximumDepth = 12;

    /// <summary>Text encodings that are nested deeper than this count against the file's budget.</summary>
    public const int FreeEncodings = 4;

    /// <summary>So many layers of <see cref="HalvesRuns"/> are searched beyond the maximum depth.</summary>
    public const int FreeHalvings = 32;

    /// <summary>Whether an encoding doubles a character. Any long run of that character looks deeply nested.</summary>
    public static bool HalvesRuns(string name) => name is EscapedText.Name or QuotedText.Csv or QuotedText.Sql;

    /// <summary>Whether the outermost encoding leaves most characters as they are.</summary>
    public bool BeginsWithEscapes => Outer?.BeginsWithEscapes ?? (Name == PercentText.Name || HalvesRuns(Name));

    public override string ToString() => Outer is null ? Name : $"{Name} inside {Outer}";
}
