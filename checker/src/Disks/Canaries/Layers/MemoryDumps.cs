using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Finds memory as Go's runtime, gdb, Delve, lldb and tcpdump print it: lines of bytes or words after an address such
/// as <c>0xc000018240:</c>, with any prefix, and with symbols in angle brackets.
/// </summary>
internal static class MemoryDumps
{
    private const int LongestLine = 512;

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        if (!run.Contains((byte)':'))
            return;
        List<NumberToken>? tokens = null;
        for (var position = 0; FindData(run, position, run.Length) is >= 0 and var start;)
        {
            (tokens ??= []).Clear();
            for (var line = 1; start >= 0; line++)
            {
                position = LineEnd(run, start);
                ReadLine(run[..position], start, line, tokens);
                start = position < run.Length ? FindData(run, position + 1, LineEnd(run, position + 1)) : -1;
            }

            NumberForms.Decode(run, tokens, sink);
        }
    }

    private static int LineEnd(ReadOnlySpan<byte> run, int from)
    {
        var line = run[from..Math.Min(run.Length, from + LongestLine)];
        return from + (line.IndexOf((byte)'\n') is >= 0 and var length ? length : line.Length);
    }

    /// <summary>The position of the colon after the next address, or -1.</summary>
    private static int FindData(ReadOnlySpan<byte> run, int from, int end)
    {
        while (run[from..end].IndexOf("0x"u8) is >= 0 and var found)
        {
            from += found + 2;
            if (run[from..end].IndexOfAnyExcept(Alphabets.Hex) is not (>= 4 and <= 16 and var digits))
                continue;
            from += digits;
            from += SymbolLength(run[from..end]);
            if (run[from..end] is [(byte)':', (byte)' ' or (byte)'\t', ..])
                return from;
        }

        return -1;
    }

    private static void ReadLine(ReadOnlySpan<byte> run, int start, int line, List<NumberToken> tokens)
    {
        var first = tokens.Count;
        for (var at = start; at < run.Length; at++)
        {
            if (SymbolLength(run[at..]) is > 0 and var length)
            {
                NumberToken.Read(run, start, at, line: 0, tokens);
                start = at + length;
                at = start - 1;
            }
        }

        NumberToken.Read(run, start, run.Length, line: 0, tokens);

        // Numbers with 0x fill lines of any width. Others may be followed by the same bytes as text.
        var isHex = first < tokens.Count && tokens[first].IsHex;
        for (var i = tokens.Count - 1; i >= first; i--)
        {
            if (!isHex)
                tokens[i] = tokens[i] with { Line = line };
            else if (!tokens[i].IsHex)
                tokens.RemoveAt(i);
        }
    }

    /// <summary>
    /// Returns the length of a leading space and bracketed symbol name in a Go memory dump, or 0. A lone bracket, which
    /// Go uses as a marker, does not count.
    /// </summary>
    private static int SymbolLength(ReadOnlySpan<byte> text) => text is [(byte)' ', (byte)'<', not (byte)'0', ..]
        ? text[..LineEnd(text, 0)].IndexOf((byte)'>') + 1
        : 0;
}
