namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>Verifies a candidate match by comparing the whole search pattern.</summary>
internal static class NeedleCompare
{
    public static bool MatchesAt(ReadOnlySpan<byte> text, int first, ReadOnlySpan<byte> bytes) =>
        first >= 0 && first <= text.Length - bytes.Length && text.Slice(first, bytes.Length).SequenceEqual(bytes);

    /// <param name="last">The position of the needle's first byte, which comes last in the text.</param>
    public static bool MatchesReversedAt(ReadOnlySpan<byte> text, int last, ReadOnlySpan<byte> bytes)
    {
        if (last >= text.Length || last + 1 - bytes.Length < 0)
            return false;
        for (var i = 0; i < bytes.Length; i++)
        {
            if (text[last - i] != bytes[i])
                return false;
        }

        return true;
    }
}
