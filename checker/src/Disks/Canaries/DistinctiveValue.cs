namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Decides whether a value is distinctive enough to search for, unlike zeros, a repeated word or an alphabet. Its
/// information is estimated as the entropy (Shannon 1948) of its bytes or their differences, times the number of
/// distinct trigrams.
/// </summary>
internal static class DistinctiveValue
{
    /// <summary>
    /// The minimum estimated information in bits. Sixteen random bytes have 64, sixteen random digits about 45, and
    /// text of that length about 50.
    /// </summary>
    private const double MinimumBits = 32;

    /// <summary>The number of leading bytes of a value that are examined.</summary>
    private const int PrefixLength = 64;

    /// <summary>Precomputed n log2 n for every count, because there may be millions of values.</summary>
    private static readonly double[] Weights = [0, .. Enumerable.Range(1, PrefixLength).Select(count => count * Math.Log2(count))];

    public static bool Is(ReadOnlySpan<byte> value)
    {
        value = value[..Math.Min(value.Length, PrefixLength)];
        Span<byte> differences = stackalloc byte[PrefixLength];
        for (var i = 1; i < value.Length; i++)
            differences[i] = (byte)(value[i] - value[i - 1]);
        return Math.Min(Entropy(value), Entropy(differences[1..value.Length])) * (Triples(value) + 2) >= MinimumBits;
    }

    /// <summary>Returns the Shannon entropy in bits per byte.</summary>
    private static double Entropy(ReadOnlySpan<byte> bytes)
    {
        Span<int> counts = stackalloc int[256];
        counts.Clear();
        foreach (var value in bytes)
            counts[value]++;
        var entropy = 0.0;
        foreach (var value in bytes)
        {
            entropy += Weights[counts[value]];
            counts[value] = 0;
        }

        return bytes.IsEmpty ? 0 : (Weights[bytes.Length] - entropy) / bytes.Length;
    }

    private static int Triples(ReadOnlySpan<byte> value)
    {
        Span<int> triples = stackalloc int[PrefixLength];
        var count = 0;
        for (var i = 2; i < value.Length; i++)
            triples[count++] = (value[i - 2] << 16) | (value[i - 1] << 8) | value[i];
        triples = triples[..count];
        triples.Sort();
        var different = 0;
        for (var i = 0; i < triples.Length; i++)
            different += i == 0 || triples[i] != triples[i - 1] ? 1 : 0;
        return different;
    }
}
