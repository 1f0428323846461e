namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Whether finding a value somewhere tells that it was written there. Zeros, a repeated word or a table of all letters stand on every disk. Information is estimated from
/// how often bytes and differences of neighbours occur (Shannon 1948), times the number of different triples, which repetitions do not add to.
/// </summary>
internal static class TellingValue
{
    /// <summary>In bits. Sixteen random bytes have 64 by this estimate, sixteen random decimal digits some 45, a text of that length some 50.</summary>
    private const double Enough = 32;

    /// <summary>Of longer values the beginning decides.</summary>
    private const int Looked = 64;

    /// <summary>n log n for every count, because there may be millions of values.</summary>
    private static readonly double[] Weights = [0, .. Enumerable.Range(1, Looked).Select(count => count * Math.Log2(count))];

    public static bool Is(ReadOnlySpan<byte> value)
    {
        value = value[..Math.Min(value.Length, Looked)];
        Span<byte> differences = stackalloc byte[Looked];
        for (var i = 1; i < value.Length; i++)
            differences[i] = (byte)(value[i] - value[i - 1]);
        return Math.Min(Entropy(value), Entropy(differences[1..value.Length])) * (Triples(value) + 2) >= Enough;
    }

    /// <summary>Bits a byte.</summary>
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
        Span<int> triples = stackalloc int[Looked];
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
