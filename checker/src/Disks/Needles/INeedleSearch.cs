namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>A multi-pattern search algorithm for a subset of the byte patterns.</summary>
internal interface INeedleSearch
{
    /// <summary>Adds every forward or reversed occurrence of a pattern to <c>matches</c>.</summary>
    void Search(ReadOnlySpan<byte> text, List<Match> matches);
}
