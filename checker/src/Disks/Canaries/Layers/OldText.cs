using System.Buffers;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Decodes uuencode and Ascii85.</summary>
internal static class OldText
{
    private const int ShortestAscii85 = NeedleIndex.MinimumNeedle * 5 / 4;
    private const int Radix = 85;
    private const int Group = 5;

    /// <summary>The Ascii85 abbreviation for four zero bytes.</summary>
    private const byte Zeros = (byte)'z';

    /// <summary>The maximum number of quote characters tried as the end of an Ascii85 string.</summary>
    private const int MostQuotes = 8;

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        var view = ArrayPool<byte>.Shared.Rent(run.Length + (run.Count(Zeros) * sizeof(uint)) + sizeof(ulong));
        Uuencoded(run, view, sink);
        var rare = run.IndexOfAny(Alphabets.RareSigns);
        for (var position = 0; rare >= 0; rare = run[position..].IndexOfAny(Alphabets.RareSigns))
        {
            var start = run[..(position + rare)].LastIndexOfAnyExcept(Alphabets.Ascii85) + 1;
            var length = run[(position + rare)..].IndexOfAnyExcept(Alphabets.Ascii85);
            var end = length < 0 ? run.Length : position + rare + length;
            if (end - start >= ShortestAscii85 && IsLikely(run[start..end]))
            {
                DecodeSigns(run, start, end, view, sink);

                // A closing quote is itself a valid Ascii85 character.
                var tries = MostQuotes;
                for (var quote = start + ShortestAscii85; quote < end && tries > 0; quote++)
                {
                    if (run[quote] != '"')
                        continue;
                    tries--;
                    DecodeSigns(run, start, quote, view, sink);
                }
            }

            position = end;
        }

        ArrayPool<byte>.Shared.Return(view);
    }

    private static void DecodeSigns(ReadOnlySpan<byte> run, int start, int end, Span<byte> view, IViewSink sink)
    {
        for (var alignment = 0; alignment < 5; alignment++)
            sink.Take(view[..Groups(run[(start + alignment)..end], view)], start + alignment, "Ascii85");
        if (run[start..end].Contains(Zeros))
            sink.Take(view[..AroundZeros(run[start..end], view)], start, "Ascii85");
    }

    /// <summary>
    /// Decodes Ascii85 text that contains <c>z</c>. A <c>z</c> occurs only between five-character groups, so it shows
    /// where the groups begin.
    /// </summary>
    private static int AroundZeros(ReadOnlySpan<byte> signs, Span<byte> view)
    {
        var length = 0;
        for (var zeros = signs.IndexOf(Zeros); zeros >= 0; zeros = signs.IndexOf(Zeros))
        {
            length += Groups(signs[(zeros % Group)..zeros], view[length..]);
            view.Slice(length, sizeof(uint)).Clear();
            length += sizeof(uint);
            signs = signs[(zeros + 1)..];
        }

        return length + Groups(signs, view[length..]);
    }

    /// <summary>Checks whether text looks like Ascii85, a fifth of whose characters are rare in other text.</summary>
    private static bool IsLikely(ReadOnlySpan<byte> signs)
    {
        const int Looked = 80;
        signs = signs[..Math.Min(signs.Length, Looked)];
        var rare = 0;
        for (int next; (next = signs.IndexOfAny(Alphabets.RareSigns)) >= 0; signs = signs[(next + 1)..])
            rare++;
        return rare >= 2;
    }

    /// <summary>Decodes Ascii85 groups, of which the last may be partial, and returns the byte count.</summary>
    private static int Groups(ReadOnlySpan<byte> signs, Span<byte> view)
    {
        var length = 0;
        for (; signs.Length > 1; signs = signs[Math.Min(Group, signs.Length)..])
        {
            var value = 0UL;
            for (var i = 0; i < Group; i++)
                value = (value * Radix) + (i < signs.Length ? (ulong)(signs[i] - '!') : Radix - 1);
            for (var i = 1; i < Math.Min(Group, signs.Length); i++)
                view[length++] = (byte)(value >> (8 * (Group - 1 - i)));
        }

        return length;
    }

    private static void Uuencoded(ReadOnlySpan<byte> run, Span<byte> view, IViewSink sink)
    {
        var (length, start) = (0, 0);
        for (var position = 0; position < run.Length;)
        {
            var found = run[position..].IndexOf((byte)'\n');
            var end = found < 0 ? run.Length : position + found;
            var line = run[position..end].TrimEnd((byte)'\r');
            var written = Line(line, view[length..]);
            start = length == 0 ? position : start;
            if (written == 0 && length >= NeedleIndex.MinimumNeedle)
                sink.Take(view[..length], start, "uuencode");
            length = written == 0 ? 0 : length + written;
            position = end + 1;
        }

        if (length >= NeedleIndex.MinimumNeedle)
            sink.Take(view[..length], start, "uuencode");
    }

    private static int Line(ReadOnlySpan<byte> line, Span<byte> target)
    {
        if (line.Length < 5 || (line[0] - 0x20) is not (> 0 and <= 45 and var count) || line.Length - 1 != (count + 2) / 3 * 4 || line.ContainsAnyExceptInRange((byte)0x20, (byte)0x60))
            return 0;
        for (var (from, to) = (1, 0); from < line.Length; from += 4, to += 3)
        {
            var group = 0;
            foreach (var sign in line.Slice(from, 4))
                group = (group << 6) | ((sign - 0x20) & 0x3F);
            (target[to], target[to + 1], target[to + 2]) = ((byte)(group >> 16), (byte)(group >> 8), (byte)group);
        }

        return count;
    }
}
