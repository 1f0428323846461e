namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// A heuristic that distinguishes random bytes, also in base64 or hexadecimal, from words, names, timestamps and
/// counters.
/// </summary>
internal static class RandomnessHeuristic
{
    public const int Shortest = 16;

    /// <summary>The number of leading bytes that are examined.</summary>
    public const int Longest = 64;

    public static bool LooksRandom(ReadOnlySpan<byte> bytes)
    {
        bytes = bytes[..Math.Min(bytes.Length, Longest)];
        if (bytes.Length < Shortest)
            return false;
        return bytes.ContainsAnyExcept(Alphabets.PlainText) ? IsRandomBytes(bytes) : IsRandomText(bytes);
    }

    /// <summary>
    /// Checks whether at least three quarters of the bytes are distinct and one is above 0x7F, which is rare in
    /// structured records.
    /// </summary>
    private static bool IsRandomBytes(ReadOnlySpan<byte> bytes)
    {
        Span<bool> seen = stackalloc bool[256];
        seen.Clear();
        var different = 0;
        foreach (var value in bytes)
        {
            different += seen[value] ? 0 : 1;
            seen[value] = true;
        }

        return different * 4 >= bytes.Length * 3 && bytes.ContainsAnyInRange((byte)0x80, byte.MaxValue);
    }

    /// <summary>
    /// Checks whether at least a quarter of adjacent characters differ in class: lowercase, uppercase or digit. In
    /// random text, half to two thirds differ.
    /// </summary>
    private static bool IsRandomText(ReadOnlySpan<byte> text)
    {
        var changes = 0;
        for (var i = 1; i < text.Length; i++)
            changes += Kind(text[i - 1]) is > 0 and var before && Kind(text[i]) is > 0 and var now && before != now ? 1 : 0;
        return changes * 4 >= text.Length;
    }

    private static int Kind(byte letter) => letter switch
    {
        >= (byte)'a' and <= (byte)'z' => 1,
        >= (byte)'A' and <= (byte)'Z' => 2,
        >= (byte)'0' and <= (byte)'9' => 3,
        _ => 0,
    };
}
