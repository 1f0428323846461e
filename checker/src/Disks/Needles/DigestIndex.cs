using System.Buffers.Binary;
using System.Security.Cryptography;

namespace Elastickv.Jepsen.Checker.Disks.Needles;

/// <summary>
/// Finds the first eight or more bytes of SHA-256 digests: raw, and as hexadecimal, base32 or base64 words that are too
/// short for the scan's decoders.
/// </summary>
/// <param name="capacity">How many digests there will be at most.</param>
internal sealed class DigestIndex(int capacity)
{
    private const int Shortest = sizeof(ulong);
    private const int Stride = Shortest - SeedTable.Size + 1;

    /// <summary>The length of a raw match that rules out chance. A shorter one needs a second match.</summary>
    private const int Certain = 12;

    /// <summary>The longest word to decode here. The scan's decoders take every longer one.</summary>
    private const int LongestWord = 128;

    private const string Capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ", Small = "abcdefghijklmnopqrstuvwxyz";

    private static readonly LetterSet WordLetters = new(Alphabets.Word);

    private static readonly (int Bits, int[] Digits)[] Encodings =
    [
        (4, NumberDigits("0123456789abcdef", "0123456789ABCDEF")),
        (5, NumberDigits($"{Capitals}234567", $"{Small}234567")),
        (6, NumberDigits($"{Capitals}{Small}0123456789+/", $"{Capitals}{Small}0123456789-_")),
    ];

    private readonly byte[] _prefixes = new byte[capacity * Certain];
    private readonly List<(int Value, string Trace)> _sources = new(capacity);
    private readonly SeedTable _seeds = new((long)capacity * Stride);

    /// <summary>Adds the digest of one form of a value.</summary>
    /// <param name="trace">The <see cref="PartMatch.Trace"/> of its matches.</param>
    public void Add(int value, ReadOnlySpan<byte> form, string trace)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(form, digest);
        digest[..Certain].CopyTo(_prefixes.AsSpan(_sources.Count * Certain));
        for (var offset = 0; offset < Stride; offset++)
            _seeds.Add(digest[offset..], (_sources.Count * Stride) + offset);
        _sources.Add((value, trace));
    }

    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        var before = matches.Count;
        SearchRaw(text, matches);
        if (matches.Count == before + 1 && matches[^1].Length < Certain)
            matches.RemoveAt(before);
        for (var word = new RunWalk(text, WordLetters, (Shortest * 8 + 5) / 6); word.Next();)
        {
            foreach (var (bits, digits) in word.End - word.Start <= LongestWord ? Encodings : [])
                SearchWord(text[..word.End], word.Start, bits, digits, matches);
        }
    }

    private static int[] NumberDigits(string alphabet, string variant) =>
    [
        .. Enumerable.Range(0, 128).Select(code => (char)code).Select(letter => Math.Max(
            alphabet.IndexOf(letter, StringComparison.Ordinal), variant.IndexOf(letter, StringComparison.Ordinal))),
    ];

    private void SearchRaw(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        for (var position = 0; _seeds.Find(text, ref position, Stride) is not 0 and var cursor; position += Stride)
        {
            while (_seeds.Take(ref cursor) is >= 0 and var entry)
            {
                var (digest, offset) = Math.DivRem(entry, Stride);
                var (start, (value, trace)) = (position - offset, _sources[digest]);
                var prefix = _prefixes.AsSpan(digest * Certain, Certain);
                var length = start < 0 ? 0 : text[start..].CommonPrefixLength(prefix);
                if (length >= Shortest)
                    matches.Add(new PartMatch(value, 0, start, length) { Trace = trace });
            }
        }
    }

    /// <summary>Looks up the eight bytes that begin at each character of the word that ends a text.</summary>
    private void SearchWord(ReadOnlySpan<byte> text, int start, int bits, int[] digits, List<PartMatch> matches)
    {
        var needed = ((Shortest * 8) + bits - 1) / bits;
        var window = UInt128.Zero;
        Span<byte> prefix = stackalloc byte[Shortest];
        for (var (position, count) = (start, 0); position < text.Length; position++)
        {
            var digit = digits[text[position]];
            (window, count) = ((window << bits) | (byte)digit, digit < 0 ? 0 : count + 1);
            if (count < needed)
                continue;
            BinaryPrimitives.WriteUInt64BigEndian(prefix, (ulong)(window >> ((needed * bits) - (Shortest * 8))));
            var before = matches.Count;
            SearchRaw(prefix, matches);
            if (matches.Count > before)
                matches[^1] = matches[^1] with { Position = position + 1 - needed };
        }
    }
}
