namespace Elastickv.Node.Redis.Commands;

/// <summary>
/// Matches the glob patterns of KEYS and SCAN: <c>*</c>, <c>?</c>, <c>[a-c]</c>, <c>[^a]</c> and <c>\</c> escapes.
/// </summary>
internal static class GlobPattern
{
    public static bool Matches(ReadOnlySpan<byte> pattern, ReadOnlySpan<byte> text)
    {
        while (!pattern.IsEmpty)
        {
            if (pattern[0] == '*')
                return MatchesAnywhere(pattern[1..], text);
            if (text.IsEmpty || !MatchesOne(ref pattern, text[0]))
                return false;
            text = text[1..];
        }

        return text.IsEmpty;
    }

    /// <summary>Returns the part of the pattern before its first special character.</summary>
    public static byte[] LiteralPrefix(byte[] pattern) =>
        pattern.AsSpan().IndexOfAny(@"*?[\"u8) is >= 0 and var special ? pattern[..special] : pattern;

    private static bool MatchesAnywhere(ReadOnlySpan<byte> rest, ReadOnlySpan<byte> text)
    {
        if (rest.IsEmpty)
            return true;
        for (int start = 0; start <= text.Length; start++)
        {
            if (Matches(rest, text[start..]))
                return true;
        }

        return false;
    }

    /// <summary>Matches one byte against the pattern's first element, and consumes that element.</summary>
    private static bool MatchesOne(ref ReadOnlySpan<byte> pattern, byte letter)
    {
        int close = pattern[0] == '[' ? pattern.IndexOf((byte)']') : -1;
        if (close > 0)
        {
            bool isIn = IsIn(pattern[1..close], letter);
            pattern = pattern[(close + 1)..];
            return isIn;
        }

        bool isQuoted = pattern[0] == '\\' && pattern.Length > 1;
        bool matches = isQuoted ? pattern[1] == letter : pattern[0] == '?' || pattern[0] == letter;
        pattern = pattern[(isQuoted ? 2 : 1)..];
        return matches;
    }

    private static bool IsIn(ReadOnlySpan<byte> letters, byte letter)
    {
        bool isNegated = letters.StartsWith("^"u8);
        bool isIn = false;
        for (int i = isNegated ? 1 : 0; i < letters.Length; i++)
        {
            bool isRange = i + 2 < letters.Length && letters[i + 1] == '-';
            isIn |= isRange ? letter >= letters[i] && letter <= letters[i + 2] : letter == letters[i];
            i += isRange ? 2 : 0;
        }

        return isIn != isNegated;
    }
}
