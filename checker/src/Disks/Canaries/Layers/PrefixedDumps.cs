using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>Decodes hex dumps whose lines have a prefix, such as a log header or indentation.</summary>
internal static class PrefixedDumps
{
    /// <summary>The maximum bytes taken by a hex dump line's offset column and first data digit.</summary>
    private const int Head = 20;

    /// <summary>The maximum length of a dump line or of its prefix.</summary>
    private const int LongestLine = 512;

    /// <summary>The leading digits of every dump offset in the first megabyte.</summary>
    private static ReadOnlySpan<byte> Zeros => "000"u8;

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        // Every offset ends with one of these, and base64 has neither.
        if (!run.ContainsAny((byte)':', (byte)' '))
            return;
        List<NumberToken>? tokens = null;
        for (var position = 0; FindOffset(run, position, run.Length) is >= 0 and var offset;)
        {
            (tokens ??= []).Clear();
            var hasPrefix = false;
            for (var line = 1; offset >= 0; line++)
            {
                hasPrefix |= offset > 0 && run[offset - 1] != '\n';
                position = LineEnd(run, offset);
                NumberToken.Read(run, offset, position, line, tokens);
                offset = position < run.Length ? FindOffset(run, position + 1, LineEnd(run, position + 1)) : -1;
            }

            // NumberText decodes the others.
            if (hasPrefix)
                NumberForms.Decode(run, tokens, sink);
        }
    }

    /// <summary>Returns the end of the line, at most <c>LongestLine</c> bytes ahead.</summary>
    private static int LineEnd(ReadOnlySpan<byte> run, int from)
    {
        var line = run[from..Math.Min(run.Length, from + LongestLine)];
        return from + (line.IndexOf((byte)'\n') is >= 0 and var length ? length : line.Length);
    }

    private static int FindOffset(ReadOnlySpan<byte> run, int from, int end)
    {
        while (run[from..end].IndexOf(Zeros) is >= 0 and var found)
        {
            from += found;
            var startsWord = from == 0 || !char.IsAsciiLetterOrDigit((char)run[from - 1]);
            if (startsWord && NumberToken.IsDump(run[from..Math.Min(run.Length, from + Head)]))
                return from;
            from += run[from..end].IndexOfAnyExcept(Alphabets.Hex) is >= 0 and var digits ? digits : end - from;
        }

        return -1;
    }
}
