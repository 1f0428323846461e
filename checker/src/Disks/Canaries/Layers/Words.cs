using System.Buffers;
using System.Buffers.Text;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Decodes long words as base64, base64url, base32 and hexadecimal, at every alignment.</summary>
internal static class Words
{
    /// <summary>The base64 length of the shortest search needle.</summary>
    private const int ShortestWord = (NeedleIndex.MinimumNeedle * 4 + 2) / 3;

    private const int ShortestHex = 2 * NeedleIndex.MinimumNeedle;
    private const int Probe = 8;

    private const int LongestPattern = 16;

    /// <summary>
    /// The number of characters decoded from a repetitive word: the hexadecimal length of the longest search needle.
    /// </summary>
    private const int RepeatedLetters = 2 * NeedleIndex.MaximumNeedle;

    /// <summary>
    /// The minimum length of an encoded line that is joined with the next. Encoders usually wrap at 64 or 76.
    /// </summary>
    private const int ShortestFullLine = 60;

    /// <param name="shortestRun">The minimum encoded length of a needle.</param>
    public static void Decode(ReadOnlySpan<byte> run, int shortestRun, IViewSink sink)
    {
        // Any word of the shortest length holds eight bytes at a multiple of the stride. A longer one may stand in several lines.
        var shortest = Math.Clamp(shortestRun, ShortestWord, ShortestFullLine);
        var stride = shortest - Probe + 1;
        for (var position = 0; position + Probe <= run.Length; position += stride)
        {
            if (run.Slice(position, Probe).ContainsAnyExcept(Alphabets.Word))
                continue;
            var start = run[..position].LastIndexOfAnyExcept(Alphabets.Word) + 1;
            position = DecodeWord(run, start, shortest, sink) / stride * stride;
        }
    }

    /// <summary>Decodes the word at <c>start</c> and its continuation lines, and returns its end.</summary>
    private static int DecodeWord(ReadOnlySpan<byte> run, int start, int shortest, IViewSink sink)
    {
        var end = WordEnd(run, start);
        if (end - start < shortest)
            return end;
        var room = ArrayPool<byte>.Shared.Rent(run.Length - start + 4);
        try
        {
            run[start..end].CopyTo(room);
            var length = end - start;
            for (var line = length; line >= ShortestFullLine;)
            {
                var next = NextLine(run, end);
                if (next < 0)
                    break;
                end = WordEnd(run, next);
                run[next..end].CopyTo(room.AsSpan(length));
                line = end - next;
                length += line;
            }

            length = Repetition.Shorten(room.AsSpan(0, length), LongestPattern, RepeatedLetters).Length;
            DecodeHex(room.AsSpan(0, length), start, sink);
            DecodeBase32(room.AsSpan(0, length), start, Alphabets.Base32Capitals, sink);
            DecodeBase32(room.AsSpan(0, length), start, Alphabets.Base32, sink);
            DecodeBase64(room.AsSpan(0, length + 3), start, sink);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(room);
        }

        return end;
    }

    private static int WordEnd(ReadOnlySpan<byte> run, int start)
    {
        var length = run[start..].IndexOfAnyExcept(Alphabets.Word);
        return length < 0 ? run.Length : start + length;
    }

    /// <summary>
    /// Returns the position after a line break and any indentation, or -1 if there is no break at <c>end</c>.
    /// </summary>
    private static int NextLine(ReadOnlySpan<byte> run, int end)
    {
        if (end < run.Length && run[end] == '\r')
            end++;
        if (end >= run.Length || run[end] != '\n')
            return -1;
        end++;

        // YAML indents what belongs together.
        while (end < run.Length && run[end] is (byte)' ' or (byte)'\t')
            end++;
        return end;
    }

    private static void DecodeHex(ReadOnlySpan<byte> word, int offset, IViewSink sink)
    {
        for (var digits = new RunWalk(word, Alphabets.HexLetters, ShortestHex); digits.Next();)
        {
            DecodeDigits(word[digits.Start..digits.End], offset + digits.Start, sink);
            DecodeDigits(word[(digits.Start + 1)..digits.End], offset + digits.Start + 1, sink);
        }
    }

    /// <summary>Decodes the runs of one base32 alphabet (upper or lower case) at all eight alignments.</summary>
    private static void DecodeBase32(ReadOnlySpan<byte> word, int offset, LetterSet alphabet, IViewSink sink)
    {
        const int Shortest = (NeedleIndex.MinimumNeedle * 8 + 4) / 5;
        for (var letters = new RunWalk(word, alphabet, Shortest); letters.Next();)
        {
            for (var alignment = 0; alignment < 8; alignment++)
                DecodeAlignedBase32(word[(letters.Start + alignment)..letters.End], offset + letters.Start + alignment, sink);
        }
    }

    /// <summary>Decodes base32 at a single alignment.</summary>
    private static void DecodeAlignedBase32(ReadOnlySpan<byte> letters, int offset, IViewSink sink)
    {
        var view = ArrayPool<byte>.Shared.Rent((letters.Length * 5 / 8) + 1);
        var (bits, count, written) = (0u, 0, 0);
        foreach (var letter in letters)
        {
            bits = (bits << 5) | (uint)(letter <= '7' ? letter - '2' + 26 : (letter | 0x20) - 'a');
            count += 5;
            if (count < 8)
                continue;
            count -= 8;
            view[written++] = (byte)(bits >> count);
        }

        sink.Take(view.AsSpan(0, written), offset, "base32");
        ArrayPool<byte>.Shared.Return(view);
    }

    private static void DecodeDigits(ReadOnlySpan<byte> digits, int offset, IViewSink sink)
    {
        var view = ArrayPool<byte>.Shared.Rent(digits.Length / 2);
        Convert.FromHexString(digits[..(digits.Length & ~1)], view, out _, out var written);
        sink.Take(view.AsSpan(0, written), offset, "hexadecimal");
        ArrayPool<byte>.Shared.Return(view);
    }

    /// <summary>
    /// Decodes base64 or base64url at all four alignments. The last three bytes of <c>word</c> are scratch space for
    /// padding.
    /// </summary>
    private static void DecodeBase64(Span<byte> word, int offset, IViewSink sink)
    {
        word[^3..].Fill((byte)'A');
        word.Replace((byte)'-', (byte)'+');
        word.Replace((byte)'_', (byte)'/');
        var view = ArrayPool<byte>.Shared.Rent(Base64.GetMaxDecodedFromUtf8Length(word.Length));
        for (var alignment = 0; alignment < 4; alignment++)
        {
            var groups = word[alignment..];
            groups = groups[..(groups.Length & ~3)];
            Base64.DecodeFromUtf8(groups, view, out _, out var written, isFinalBlock: false);
            sink.Take(view.AsSpan(0, written), offset + alignment, "base64");
        }

        ArrayPool<byte>.Shared.Return(view);
    }
}
