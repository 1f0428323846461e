using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Finds any eight bytes of a key that are printed as one number, as in crash dumps and debugger output. With 100 keys,
/// about one number in 10^14 matches by chance.
/// </summary>
internal sealed class KeyNumbers
{
    private const int HexDigits = 16;

    /// <summary>The fewest digits of a candidate number. Below 16 because leading zeros may be omitted.</summary>
    private const int MinDigits = 12;

    /// <summary>The most digits in a candidate number. Longer digit strings are left to the text decoders.</summary>
    private const int MaxDigits = 32;

    private readonly Dictionary<ulong, PartMatch> _words = [];

    public KeyNumbers(IEnumerable<Marker> markers)
    {
        foreach (var (index, marker) in markers.Index())
        {
            if (marker.Secret is null || GuessableKey.FindPattern(marker.Value.ToArray()) is not null)
                continue;
            for (var start = 0; start + sizeof(ulong) <= marker.Value.Length; start++)
            {
                var word = BinaryPrimitives.ReadUInt64LittleEndian(marker.Value.Span[start..]);
                _words[word] = _words[BinaryPrimitives.ReverseEndianness(word)] = new(index, start, 0, sizeof(ulong));
            }
        }
    }

    public void Search(ReadOnlySpan<byte> text, List<PartMatch> found)
    {
        for (var run = new RunWalk(text, Alphabets.HexLetters, MinDigits); _words.Count > 0 && run.Next();)
        {
            var digits = text[run.Start..run.End];
            if (digits.Length > MaxDigits)
                continue;
            for (var end = Math.Min(HexDigits, digits.Length); end <= digits.Length; end++)
                Look(Parse(digits[Math.Max(0, end - HexDigits)..end], 16), run.Start);
            if (digits.ContainsAnyExceptInRange((byte)'0', (byte)'9'))
                continue;
            Look(Parse(digits, 8), run.Start);
            Look(Parse(digits, 10), run.Start);
            Look(unchecked(0 - Parse(digits, 10)), run.Start);
        }

        void Look(ulong word, int position)
        {
            if (_words.TryGetValue(word, out var part))
                found.Add(part with { Position = position });
        }
    }

    private static ulong Parse(ReadOnlySpan<byte> digits, uint radix)
    {
        var value = 0UL;
        foreach (var digit in digits)
            value = unchecked((value * radix) + (uint)Alphabets.HexValue(digit));
        return value;
    }
}
