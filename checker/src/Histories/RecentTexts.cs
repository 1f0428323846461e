using System.Runtime.InteropServices;
using System.Text;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>
/// A direct-mapped cache of recently parsed strings. It saves allocations, since a written value recurs in its
/// completion and in later reads.
/// </summary>
internal sealed class RecentTexts
{
    private const int Bits = 11;
    private const ulong Multiplier = 0x9E3779B97F4A7C15;

    private readonly string?[] _recent = new string?[1 << Bits];

    /// <param name="text">Must be ASCII.</param>
    public string Get(ReadOnlySpan<byte> text)
    {
        ref var recent = ref _recent[PlaceOf(text)];
        if (recent is null || !Ascii.Equals(text, recent))
            recent = Encoding.ASCII.GetString(text);
        return recent;
    }

    /// <summary>
    /// Computes a cache slot from the text's length and last bytes, where history values differ most.
    /// </summary>
    private static int PlaceOf(ReadOnlySpan<byte> text)
    {
        var last = (ulong)text.Length;
        foreach (var one in text.Length < sizeof(ulong) ? text : [])
            last = (last << 8) | one;
        if (text.Length >= sizeof(ulong))
            last ^= MemoryMarshal.Read<ulong>(text[^sizeof(ulong)..]);
        return (int)((last * Multiplier) >> (64 - Bits));
    }
}
