using System.Diagnostics;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>Searches data for millions of byte patterns (needles) at once, forwards and reversed.</summary>
/// <remarks>
/// Text needles are indexed separately, because they can occur only in text runs, which encrypted disks rarely have.
/// Large sets of binary needles use <see cref="PeakIndex"/>; all others use <see cref="StrideIndex"/>.
/// </remarks>
internal sealed class NeedleIndex
{
    /// <summary>
    /// The minimum pattern length in bytes, which rules out chance matches. With 2^22 patterns, 2 directions, 2^40
    /// positions and 2^4 decodings, a terabyte yields 2^67 / 2^128 = 2^-61 expected false positives.
    /// </summary>
    public const int MinimumNeedle = 16;

    /// <summary>The maximum pattern length in bytes. Longer values are searched for by a slice.</summary>
    public const int MaximumNeedle = 64;

    public const int MaximumNeedles = 1 << 22;

    /// <summary>
    /// The number of binary patterns from which <see cref="PeakIndex"/> is used, because a <see cref="StrideIndex"/>
    /// would exceed the CPU caches.
    /// </summary>
    public const int ManyNeedles = 1 << 14;

    /// <summary>
    /// The length below which binary patterns get their own index, since the shortest pattern limits an index's speed.
    /// </summary>
    private const int LongNeedle = 24;

    private readonly Needle[] _needles;
    private readonly List<INeedleSearch> _texts = [];
    private readonly List<INeedleSearch> _others = [];

    public NeedleIndex(Needle[] needles)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(needles.Length, MaximumNeedles);
        foreach (var needle in needles)
            Debug.Assert(needle.Bytes.Length is >= MinimumNeedle and <= MaximumNeedle);
        _needles = needles;
        ShortestRun = needles.Length == 0 ? MaximumNeedle : needles.Min(needle => Needles.ShortestRun.Of(needle.Bytes.Span));
        var all = Enumerable.Range(0, needles.Length).ToArray();
        AddStrides(_texts, Array.FindAll(all, IsText));
        AddOthers(Array.FindAll(all, needle => !IsText(needle) && Length(needle) >= LongNeedle));
        AddOthers(Array.FindAll(all, needle => !IsText(needle) && Length(needle) < LongNeedle));
    }

    /// <summary>The minimum length of a text run that can contain a pattern, raw or encoded.</summary>
    public int ShortestRun { get; }

    /// <summary>Returns a needle's byte offset within the value that it was cut from.</summary>
    public int Offset(int needle) => _needles[needle].Offset;

    /// <summary>Searches for both the binary and the text patterns.</summary>
    public void Search(ReadOnlySpan<byte> text, List<Match> matches)
    {
        SearchOutsideRuns(text, matches);
        SearchRun(text, matches);
    }

    /// <summary>Searches for the binary patterns, which may occur outside printable text.</summary>
    public void SearchOutsideRuns(ReadOnlySpan<byte> text, List<Match> matches) => Search(_others, text, matches);

    /// <summary>Searches a text run for the printable patterns.</summary>
    public void SearchRun(ReadOnlySpan<byte> run, List<Match> matches) => Search(_texts, run, matches);

    private static void Search(List<INeedleSearch> searches, ReadOnlySpan<byte> text, List<Match> matches)
    {
        foreach (var search in searches)
            search.Search(text, matches);
    }

    private void AddStrides(List<INeedleSearch> searches, int[] members)
    {
        if (members.Length > 0)
            searches.Add(new StrideIndex(_needles, members));
    }

    private void AddOthers(int[] members)
    {
        if (members.Length >= ManyNeedles)
            _others.Add(new PeakIndex(_needles, members));
        else
            AddStrides(_others, members);
    }

    private int Length(int needle) => _needles[needle].Bytes.Length;

    private bool IsText(int needle) => !_needles[needle].Bytes.Span.ContainsAnyExcept(Alphabets.PlainText);
}
