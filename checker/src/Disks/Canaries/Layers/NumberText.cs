using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Decodes bytes printed as numbers, in lists (<c>[67 78]</c>, <c>0x43, 0x4e</c>, <c>43:4e</c>) and in dumps
/// (<c>hexdump -C</c>, <c>xxd</c>, <c>od</c>).
/// </summary>
internal static class NumberText
{
    /// <summary>
    /// The fewest characters that are decoded as a list of byte values. Dates are shorter, while half of a 16-byte
    /// value is long enough.
    /// </summary>
    private const int ShortestList = 20;

    public static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        List<NumberToken>? tokens = null;
        for (var position = 0; Alphabets.Numbers.IndexOfRun(run[position..], ShortestList) is >= 0 and var found;)
        {
            position += found;
            var line = run[..position].LastIndexOf((byte)'\n') + 1;
            tokens ??= [];
            tokens.Clear();
            position = NumberToken.IsDump(run[line..]) ? Dump(run, line, tokens) : List(run, position, tokens);
            NumberForms.Decode(run, tokens, sink);
        }
    }

    private static int Dump(ReadOnlySpan<byte> run, int start, List<NumberToken> tokens)
    {
        var line = 0;
        while (start < run.Length && NumberToken.IsDump(run[start..]))
        {
            var length = run[start..].IndexOf((byte)'\n');
            var end = length < 0 ? run.Length : start + length;
            NumberToken.Read(run, start, end, ++line, tokens);
            start = end + 1;
        }

        return Math.Min(start, run.Length);
    }

    private static int List(ReadOnlySpan<byte> run, int position, List<NumberToken> tokens)
    {
        var start = run[..position].LastIndexOfAnyExcept(Alphabets.Numbers.Values) + 1;
        var length = run[position..].IndexOfAnyExcept(Alphabets.Numbers.Values);
        var end = length < 0 ? run.Length : position + length;

        // A dump may begin in the next line.
        for (var line = position; (length = run[line..end].IndexOf((byte)'\n')) >= 0; line += length + 1)
        {
            if (NumberToken.IsDump(run[(line + length + 1)..]))
                end = line + length + 1;
        }

        NumberToken.Read(run, start, end, line: 0, tokens);
        return end;
    }
}
