namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Recognizes a 32-byte key that did not come from a random source. A random key has one of these patterns with a
/// probability below 2^-40.
/// </summary>
internal static class GuessableKey
{
    private const int EqualInARow = 8;

    /// <summary>Describes the pattern without showing the key; null if it has none.</summary>
    public static string? FindPattern(byte[] key)
    {
        var steps = key.Zip(key.Skip(1), (first, second) => (byte)(second - first)).ToArray();
        if (Array.TrueForAll(steps, step => step == 0))
            return "all of its bytes are equal";
        if (Array.TrueForAll(key, value => value is (>= 0x20 and < 0x7F) or 0 or (byte)'\n'))
            return "it is printable text";
        if (key.Distinct().Count() is var different && different <= key.Length / 2)
            return $"it has only {different} different bytes";
        if (steps.AsSpan().IndexOf(new byte[EqualInARow - 1]) >= 0)
            return $"it has {EqualInARow} or more equal bytes in a row";
        return steps.Distinct().Count() <= steps.Length / 2 ? "its bytes change in regular steps" : null;
    }
}
