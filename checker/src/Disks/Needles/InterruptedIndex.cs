using System.Buffers;
using System.Runtime.CompilerServices;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Finds values that markers or escapes interrupt, such as the byte after each group of a memcomparable key.
/// </summary>
/// <remarks>
/// Every byte that no value has is deleted first. In the rest, four adjacent bytes of a value are a seed, which is
/// extended to both sides across short gaps.
/// </remarks>
internal sealed class InterruptedIndex
{
    private const int SeedsPerValue = 12;
    private const int LongestGap = 12;

    /// <summary>The most bytes of a value that one gap stands for, as an escape does.</summary>
    private const int MostEscaped = 2;

    /// <summary>The bytes that must match after a gap. They are no evidence, as the gap is fitted to them.</summary>
    private const int Anchor = 2;

    private readonly PartSearch _parts;
    private readonly SeedTable _seeds;

    /// <summary>The bytes that the values have.</summary>
    private readonly ByteSieve _letters = new();

    /// <param name="members">The indexes of the values to search for, among those that <c>parts</c> has.</param>
    public InterruptedIndex(PartSearch parts, List<int> members)
    {
        (_parts, _seeds) = (parts, new SeedTable((long)members.Count * SeedsPerValue));
        foreach (var value in members)
        {
            var head = Head(value);
            for (var seed = 0; seed < SeedsPerValue; seed++)
                _seeds.Add(head[(FirstSeed(head) + seed)..], (value * SeedsPerValue) + seed);
            foreach (var letter in head)
                _letters.Add(letter);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        var room = ArrayPool<byte>.Shared.Rent(text.Length);
        var letters = room.AsSpan(0, _letters.Keep(text, room));
        var place = (Letter: -1, Position: -1);
        for (var position = 0; _seeds.Find(letters, ref position, 1) is not 0 and var cursor; position++)
        {
            for (var start = position; _seeds.Take(ref cursor) is >= 0 and var entry;)
            {
                var (value, seed) = Math.DivRem(entry, SeedsPerValue);
                var head = Head(value);
                var before = Extend(letters, start, head, FirstSeed(head) + seed, -1);
                var after = Extend(letters, start, head, FirstSeed(head) + seed, 1);
                var (equal, gaps) = (before.Equal + after.Equal - 1, before.Gaps + after.Gaps);
                if (equal * 4 < head.Length * 3 || equal - (gaps * Anchor) < NeedleIndex.MinimumNeedle)
                    continue;
                position = Math.Max(position, after.Last);
                var first = Locate(text, before.Last, ref place);

                // A value that differs from another only in a counter looks like an interrupted copy of it.
                if (Locate(text, after.Last, ref place) - first >= equal && _parts.IsUnique(value))
                    matches.Add(new PartMatch(value, 0, first, equal) { Trace = "an interrupted copy of" });
            }
        }

        ArrayPool<byte>.Shared.Return(room);
    }

    /// <summary>Takes the seeds from the middle, since values often begin or end alike.</summary>
    private static int FirstSeed(ReadOnlySpan<byte> head) => (head.Length - SeedsPerValue - SeedTable.Size + 1) / 2;

    /// <summary>Follows a value through a text, from a byte of both, in the direction of <c>step</c>.</summary>
    /// <returns>The number of equal bytes and of gaps, and the position of the last equal byte.</returns>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static (int Inserted, int Escaped)? FindGap(
        ReadOnlySpan<byte> text, int position, ReadOnlySpan<byte> value, int offset, int step)
    {
        for (var inserted = 0; inserted <= LongestGap && (uint)offset < (uint)value.Length; inserted++)
        {
            for (var escaped = 0; escaped <= MostEscaped; escaped++)
            {
                var (next, own) = (position + (inserted * step), offset + (escaped * step));
                if (AreEqual(text, next, value, own) && AreEqual(text, next + step, value, own + step))
                    return (inserted, escaped);
            }
        }

        return null;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool AreEqual(ReadOnlySpan<byte> text, int position, ReadOnlySpan<byte> value, int offset) =>
        (uint)position < (uint)text.Length && (uint)offset < (uint)value.Length && text[position] == value[offset];

    private ReadOnlySpan<byte> Head(int value) =>
        _parts.Values[value].Span[..Math.Min(_parts.Values[value].Length, NeedleIndex.MaximumNeedle)];

    /// <summary>Returns the position of a text's n-th letter, counting from the last <c>place</c> found.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Locate(ReadOnlySpan<byte> text, int letter, ref (int Letter, int Position) place)
    {
        for (var step = Math.Sign(letter - place.Letter); place.Letter != letter;)
            place.Letter += step * _letters.Count(text[place.Position += step]);
        return place.Position;
    }
}
