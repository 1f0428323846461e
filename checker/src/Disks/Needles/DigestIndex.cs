using System.Buffers.Binary;
using System.Runtime.CompilerServices;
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

    /// <summary>The longest base32 or base64 word to decode here. The scan's decoders take longer ones.</summary>
    private const int LongestWord = 63;

    private const string Capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ", Small = "abcdefghijklmnopqrstuvwxyz";

    private static readonly LetterSet WordLetters = new(Alphabets.Word);
    private static readonly int[] Hex = NumberDigits("0123456789abcdef", "0123456789ABCDEF");
    private static readonly int[] Base32 = NumberDigits($"{Capitals}234567", $"{Small}234567");
    private static readonly int[] Base64 =
        NumberDigits($"{Capitals}{Small}0123456789+/", $"{Capitals}{Small}0123456789-_");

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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Search(ReadOnlySpan<byte> text, List<PartMatch> matches)
    {
        var before = matches.Count;
        SearchRaw(text, matches);
        if (matches.Count == before + 1 && matches[^1].Length < Certain)
            matches.RemoveAt(before);
        for (var word = new RunWalk(text, WordLetters, (Shortest * 8 + 5) / 6); word.Next();)
        {
            if (word.End - word.Start > LongestWord)
            {
                for (var hex = new RunWalk(text[word.Start..word.End], Alphabets.HexLetters, 2 * Shortest); hex.Next();)
                    SearchDigits(text, word.Start + hex.Start, 4, Hex, matches);
                continue;
            }

            // A digest begins a word, or follows a separator such as the one in sha256-.
            for (var start = word.Start; start < word.End; start++)
            {
                if (start > word.Start && char.IsAsciiLetterOrDigit((char)text[start - 1]))
                    continue;
                SearchDigits(text, start, 4, Hex, matches);
                SearchDigits(text, start, 5, Base32, matches);
                SearchDigits(text, start, 6, Base64, matches);
            }
        }
    }

    private static int[] NumberDigits(string alphabet, string variant) =>
    [
        .. Enumerable.Range(0, 256).Select(code => (char)code).Select(letter => Math.Max(
            alphabet.IndexOf(letter, StringComparison.Ordinal), variant.IndexOf(letter, StringComparison.Ordinal))),
    ];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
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

    /// <summary>Looks up the eight bytes that the digits from a position spell, each with some bits.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void SearchDigits(ReadOnlySpan<byte> text, int start, int bits, int[] digits, List<PartMatch> matches)
    {
        var (number, left) = (0UL, Shortest * 8);
        for (var position = start; left > 0; (position, left) = (position + 1, left - bits))
        {
            if (position == text.Length || digits[text[position]] is not (>= 0 and var digit))
                return;
            number |= left >= bits ? (ulong)digit << (left - bits) : (ulong)digit >> (bits - left);
        }

        Span<byte> prefix = stackalloc byte[Shortest];
        BinaryPrimitives.WriteUInt64BigEndian(prefix, number);
        var before = matches.Count;
        SearchRaw(prefix, matches);
        if (matches.Count > before)
            matches[^1] = matches[^1] with { Position = start };
    }
}
