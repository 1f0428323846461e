namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Shortens text that only repeats a short pattern. Decoding all of it would be slow, because a repeated letter is
/// valid hexadecimal, base32 and base64, often recursively.
/// </summary>
internal static class Repetition
{
    private const int Probe = 32;

    /// <summary>The beginning of a text that only repeats itself, or else the whole text.</summary>
    /// <param name="longestPattern">Longer patterns are not looked for.</param>
    /// <param name="reach">How much must be kept beyond the first pattern, so that everything in it is seen whole.</param>
    public static ReadOnlySpan<byte> Shorten(ReadOnlySpan<byte> text, int longestPattern, int reach)
    {
        if (text.Length <= reach + longestPattern + Probe)
            return text;

        // A pattern such as a line of one letter matches its own start many times before it repeats.
        for (var period = 1; period <= longestPattern; period++)
        {
            var found = text[period..(longestPattern + Probe)].IndexOf(text[..Probe]);
            if (found < 0)
                break;
            period += found;
            var common = text[period..].CommonPrefixLength(text);
            if (period + common == text.Length)
                return text[..(period + reach)];
            period = Math.Max(period, common);
        }

        return text;
    }
}
