namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>How bytes are wrapped in a file: the encoding they stand in, and what that stands in.</summary>
/// <param name="Name">In an operator's words: <c>base64</c>, <c>a gzip stream</c>.</param>
/// <param name="Outer">What it stands in; null for the file itself.</param>
internal sealed record Layer(string Name, Layer? Outer)
{
    /// <summary>Deeper wrappings are not followed, which is told where something packed is left so.</summary>
    public const int MaximumDepth = 12;

    /// <summary>Of these so many may be encodings of text, one in the other.</summary>
    public const int MaximumEncodings = 4;

    public override string ToString() => Outer is null ? Name : $"{Name} inside {Outer}";
}
