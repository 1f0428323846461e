using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <param name="Title">The heading, such as <c>Previous write by goroutine 7</c>.</param>
/// <param name="Frames">Each as <c>function (file:line)</c>, innermost first.</param>
internal sealed record CallStack(string Title, ImmutableArray<string> Frames)
{
    /// <summary>The title, then the frames, indented.</summary>
    public IEnumerable<string> FormatLines() => Frames.Select(frame => $"  {frame}").Prepend($"{Title}:");
}
