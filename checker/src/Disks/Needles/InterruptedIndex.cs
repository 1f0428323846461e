using System.Buffers;
using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Finds values that markers or escapes interrupt, such as the byte after each group of a memcomparable key.
/// </summary>
/// <remarks>
/// Four adjacent bytes are a seed, which is extended to both sides across any short gaps. Text that is interrupted more
/// often is found by deleting every byte that no value has.
/// </remarks>
internal sealed class InterruptedIndex
{
    private const string Trace = "an interrupted copy of";
    private const int SeedsPerValue = 12;
    private const int LongestGap = 12;

    /// <summary>The most bytes of a value that one gap stands for, as an escape does.</summary>
    private const int MostEscaped = 2;

    /// <summary>The bytes that must match after a gap. They are no evidence, as the gap is fitted to them.</summary>
    private const int Anchor = 2;

    private readonly IReadOnlyList<ReadOnlyMemory<byte>> _values;
    private readonly PartSearch _parts;
    private readonly NeedleIndex _needles;
    private readonly SeedTable _seeds;
    private readonly byte[] _isLetter = new byte[256];

    /// <summary>The bytes that the values consist of; null if any value is binary.</summary>
    private readonly LetterSet? _letters;

    /// <param name="members">The indexes of the values to search for, among those that <c>parts</c> has.</param>
    /// <param name="needles">An index of the same values.</param>
    public InterruptedIndex(
        IReadOnlyList<ReadOnlyMemory<byte>> values, List<int> members, PartSearch parts, NeedleIndex needles)
    {
        (_values, _parts, _needles) = (values, parts, needles);
        _seeds = new SeedTable((long)members.Count * SeedsPerValue);
        var hasBinary = false;
        foreach (var value in members)
        {
            var head = Head(value);
            for (var seed = 0; seed < SeedsPerValue; seed++)
                _seeds.Add(head[(FirstSeed(head) + seed)..], (value * SeedsPerValue) + seed);
            var isText = !head.ContainsAnyExcept(Alphabets.PlainText);
            hasBinary |= !isText;
            foreach (var letter in isText ? head : [])
                _isLetter[letter] = 1;
        }

        byte[] letters = [.. Enumerable.Range(0, 128).Where(one => _isLetter[one] == 1).Select(one => (byte)one)];
        _letters = hasBinary ? null : new LetterSet(SearchValues.Create(letters));
    }

    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        SearchLetters(text, matches);
        if (_letters is null)
        {
            SearchSeeds(text, 0, text.Length, matches);
            return;
        }

        var done = 0;
        for (var run = new RunWalk(text, _letters, SeedTable.Size); run.Next();)
            done = SearchSeeds(text, Math.Max(done, run.Start), run.End, matches);
    }

    /// <summary>Takes the seeds from the middle, since values often begin or end alike.</summary>
    private static int FirstSeed(ReadOnlySpan<byte> head) => (head.Length - SeedsPerValue - SeedTable.Size + 1) / 2;

    /// <summary>Follows a value through a text, from a byte of both, in the direction of <c>step</c>.</summary>
    /// <returns>The number of equal bytes and of gaps, and the position of the last equal byte.</returns>
    private static (int Equal, int Gaps, int Last) Extend(
        ReadOnlySpan<byte> text, int position, ReadOnlySpan<byte> value, int offset, int step)
    {
        var (equal, gaps, last) = (0, 0, position);
        for (; ; gaps++)
        {
            for (; AreEqual(text, position, value, offset); (position, offset) = (position + step, offset + step))
                (equal, last) = (equal + 1, position);
            if (FindGap(text, position, value, offset, step) is not var (inserted, escaped))
                return (equal, gaps, last);
            (position, offset) = (position + (inserted * step), offset + (escaped * step));
        }
    }

    private static (int Inserted, int Escaped)? FindGap(
        ReadOnlySpan<byte> text, int position, ReadOnlySpan<byte> value, int offset, int step)
    {
        for (var inserted = 1; inserted <= LongestGap && (uint)offset < (uint)value.Length; inserted++)
        {
            for (var escaped = 0; escaped <= Math.Min(MostEscaped, inserted); escaped++)
            {
                var (next, own) = (position + (inserted * step), offset + (escaped * step));
                if (AreEqual(text, next, value, own) && AreEqual(text, next + step, value, own + step))
                    return (inserted, escaped);
            }
        }

        return null;
    }

    private static bool AreEqual(ReadOnlySpan<byte> text, int position, ReadOnlySpan<byte> value, int offset) =>
        (uint)position < (uint)text.Length && (uint)offset < (uint)value.Length && text[position] == value[offset];

    private ReadOnlySpan<byte> Head(int value) =>
        _values[value].Span[..Math.Min(_values[value].Length, NeedleIndex.MaximumNeedle)];

    /// <summary>Extends each seed in a range of the text. Returns the position at which to continue.</summary>
    private int SearchSeeds(ReadOnlySpan<byte> text, int position, int end, List<PartMatch> matches)
    {
        var done = 0;
        for (; _seeds.Find(text[..end], ref position, 1) is not 0 and var cursor; position++)
        {
            while (_seeds.Take(ref cursor) is >= 0 and var entry)
            {
                var (value, seed) = Math.DivRem(entry, SeedsPerValue);
                var head = Head(value);
                var before = Extend(text, position, head, FirstSeed(head) + seed, -1);
                var after = Extend(text, position, head, FirstSeed(head) + seed, 1);
                var (equal, gaps) = (before.Equal + after.Equal - 1, before.Gaps + after.Gaps);
                if (equal * 4 < head.Length * 3 || equal - (gaps * Anchor) < NeedleIndex.MinimumNeedle)
                    continue;
                done = Math.Max(done, after.Last);
                if (gaps > 0)
                    Add(value, before.Last, matches);
            }

            position = Math.Max(done, position);
        }

        return Math.Max(done, position);
    }

    private void SearchLetters(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        var letters = ArrayPool<byte>.Shared.Rent(text.Length);
        var found = new List<Match>();
        if (KeepLetters(text, letters) is var length && length < text.Length)
            _needles.SearchRun(letters.AsSpan(0, length), found);
        ArrayPool<byte>.Shared.Return(letters);
        found.Sort((one, other) => one.Position - other.Position);
        var (position, kept) = (-1, 0);
        foreach (var match in found)
        {
            while (kept <= match.Position)
                kept += _isLetter[text[++position]];
            var needle = _values[match.Needle].Span.Slice(_needles.Offset(match.Needle), _needles.Length(match.Needle));
            if (!match.Reversed && !text[position..].StartsWith(needle))
                Add(match.Needle, position, matches);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int KeepLetters(ReadOnlySpan<byte> text, Span<byte> letters)
    {
        var length = 0;
        ReadOnlySpan<byte> isLetter = _isLetter.AsSpan(0, 256);
        foreach (var one in text)
        {
            letters[length] = one;
            length += isLetter[one];
        }

        return length;
    }

    private void Add(int value, int position, List<PartMatch> matches)
    {
        // A value that differs from another only in a counter looks like an interrupted copy of it.
        if (_parts.IsUnique(value))
            matches.Add(new PartMatch(value, 0, position, _values[value].Length) { Trace = Trace });
    }
}
