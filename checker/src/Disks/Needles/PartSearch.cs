namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Searches for fragments of random-looking values. Fragments of other values could occur by chance and prove no leak.
/// </summary>
internal sealed class PartSearch
{
    /// <summary>The maximum number of 8-byte substrings to index. Above it, the fragment search is disabled.</summary>
    public const long MostEntries = 1 << 22;

    /// <summary>
    /// The largest file, in bytes, that is searched in full for value fragments, the slowest part of the scan. In
    /// larger files, only long stretches of text and decoded data are searched.
    /// </summary>
    public const long LongestFile = 64 << 20;

    private readonly PartIndex? _texts;
    private readonly PartIndex? _others;

    public PartSearch(IReadOnlyList<ReadOnlyMemory<byte>> values, Func<int, bool> isWanted)
    {
        Values = values;
        var members = Enumerable.Range(0, values.Count).Where(value => isWanted(value) && RandomnessHeuristic.LooksRandom(values[value].Span)).ToList();
        if (PartIndex.Entries(values, members) > MostEntries)
            return;
        Members = members;
        _texts = IndexOf(values, members.FindAll(value => IsText(values[value])));
        _others = IndexOf(values, members.FindAll(value => !IsText(values[value])));
    }

    public IReadOnlyList<ReadOnlyMemory<byte>> Values { get; }

    /// <summary>The indexes of the values that are searched for, in order.</summary>
    public List<int> Members { get; } = [];

    public int Count => Members.Count;

    /// <summary>Checks whether a value is searched for, and resembles no other that is.</summary>
    public bool IsUnique(int value) =>
        Members.BinarySearch(value) >= 0 && (IsText(Values[value]) ? _texts : _others)!.IsUnique(Values[value].Span);

    /// <summary>Searches for fragments of both binary and text values.</summary>
    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        SearchOutsideRuns(text, matches);
        SearchRun(text, matches);
    }

    /// <summary>Searches for fragments of binary values, which may occur outside printable text.</summary>
    public void SearchOutsideRuns(ReadOnlySpan<byte> text, List<PartMatch> matches) => _others?.Search(text, matches);

    /// <summary>Searches a text run for fragments of printable values.</summary>
    public void SearchRun(ReadOnlySpan<byte> run, List<PartMatch> matches) => _texts?.Search(run, matches);

    /// <summary>
    /// The length from which a stretch of printable text is searched for fragments of values. This minimum skips the
    /// many short row keys.
    /// </summary>
    public int ShortestRun => _texts is null ? int.MaxValue : PartIndex.ShortestPart + sizeof(uint);

    private static PartIndex? IndexOf(IReadOnlyList<ReadOnlyMemory<byte>> values, List<int> members) => members.Count == 0 ? null : new PartIndex(values, members);

    private static bool IsText(ReadOnlyMemory<byte> value) => !value.Span.ContainsAnyExcept(Alphabets.PlainText);
}
