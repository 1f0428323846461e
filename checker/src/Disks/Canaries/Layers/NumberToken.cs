using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>The position and notation of a number's digits in a list or hex dump.</summary>
/// <param name="Line">The 1-based dump line, or 0 in a list.</param>
/// <param name="IsHex">Whether it has a <c>0x</c> prefix.</param>
internal readonly record struct NumberToken(int Start, int Length, int Line, bool IsHex, bool IsNegative)
{
    private const int ShortestOffset = 6;
    private const int LongestOffset = 16;

    /// <summary>Whether a line begins with an offset, as those of dumps do.</summary>
    public static bool IsDump(ReadOnlySpan<byte> line)
    {
        var digits = line.IndexOfAnyExcept(Alphabets.Hex);
        return digits is >= ShortestOffset and <= LongestOffset
            && line[digits] is (byte)':' or (byte)' '
            && digits + 1 < line.Length
            && line[digits + 1] is (byte)' ' or (>= (byte)'0' and <= (byte)'9') or (>= (byte)'a' and <= (byte)'f');
    }

    /// <summary>Tokenizes the numbers in a range of text, skipping the offset column of a dump line.</summary>
    public static void Read(ReadOnlySpan<byte> run, int start, int end, int line, List<NumberToken> tokens)
    {
        if (line > 0)
            start += run[start..end].IndexOfAnyExcept(Alphabets.Hex);
        while (start < end)
        {
            var digits = run[start..end].IndexOfAnyExcept(Alphabets.Hex);
            var length = digits < 0 ? end - start : digits;
            if (length == 0)
            {
                start++;
                continue;
            }

            // Of 0x43 the zero is read first.
            if (length == 1 && run[start] == '0' && start + 1 < end && run[start + 1] is (byte)'x' or (byte)'X')
            {
                var hex = run[(start + 2)..end].IndexOfAnyExcept(Alphabets.Hex);
                length = hex < 0 ? end - start - 2 : hex;
                tokens.Add(new NumberToken(start + 2, length, line, IsHex: true, IsNegative: false));
                start += 2 + length;
                continue;
            }

            tokens.Add(new NumberToken(start, length, line, IsHex: false, start > 0 && run[start - 1] == '-'));
            start += length;
        }
    }
}
