using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Finds possible starts of compressed streams by their magic numbers, for all formats in one vectorized pass.
/// </summary>
internal static class CompressedStreams
{
    private const byte Zlib = 0x78;
    private const byte GzipReservedFlags = 0xE0;

    /// <summary>
    /// A lookup table for spotting compression headers by two of their bytes. It maps the second byte's low nibble to
    /// that whole byte. Unused slots cannot match.
    /// </summary>
    private static readonly Vector128<byte> SecondByLowHalf =
        Vector128.Create((byte)0xFF, 0x01, 0x22, 0x03, 0xFF, 0xB5, 0x06, 0x37, 0xFF, 0x59, 0xDA, 0x8B, 0x9C, 0xFF, 0x5E, 0x00);

    /// <summary>
    /// A lookup table for spotting compression headers by two of their bytes. It maps the second byte's low nibble to
    /// the first byte.
    /// </summary>
    private static readonly Vector128<byte> FirstByLowHalf =
        Vector128.Create((byte)0x00, Zlib, 0x04, (byte)'K', 0x00, 0x28, 0xFF, 0xFD, 0x00, (byte)'A', Zlib, 0x1F, Zlib, 0x00, Zlib, 0x00);

    /// <summary>
    /// The format, full magic number and offset of the distinctive byte pair, indexed like <c>SecondByLowHalf</c>.
    /// </summary>
    private static readonly (Packing? Packing, byte[] Mark, int At)[] Marks =
    [
        default, (Packing.Zlib, [Zlib, 0x01], 0), (Packing.Lz4, [0x04, 0x22, 0x4D, 0x18], 0), (Packing.Zip, [.. "PK"u8, 3, 4], 1), default, (Packing.Zstandard, [0x28, 0xB5, 0x2F, 0xFD], 0),
        (Packing.Snappy, [0xFF, 0x06, 0x00, 0x00, .. "sNaPpY"u8], 0), (Packing.Xz, [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0x00], 0), default, (Packing.Bzip2, "1AY&SY"u8.ToArray(), 1),
        (Packing.Zlib, [Zlib, 0xDA], 0), (Packing.Gzip, [0x1F, 0x8B, 0x08], 0), (Packing.Zlib, [Zlib, 0x9C], 0), default, (Packing.Zlib, [Zlib, 0x5E], 0), default,
    ];

    /// <summary>Adds the offset and format of every plausible compression header to <c>found</c>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static void Find(ReadOnlySpan<byte> text, List<(int Offset, Packing Packing)> found)
    {
        ref var start = ref MemoryMarshal.GetReference(text);
        var position = 0;
        var seconds = LetterSet.Repeat(SecondByLowHalf);
        var firsts = LetterSet.Repeat(FirstByLowHalf);
        var lowHalf = Vector512.Create((byte)0x0F);
        for (; position + Vector512<byte>.Count < text.Length; position += Vector512<byte>.Count)
        {
            var first = Vector512.LoadUnsafe(ref start, (nuint)position);
            var second = Vector512.LoadUnsafe(ref start, (nuint)position + 1);
            var half = second & lowHalf;
            var headers = Vector512.Equals(second, LetterSet.Shuffle(seconds, half)) & Vector512.Equals(first, LetterSet.Shuffle(firsts, half));
            for (var bits = headers.ExtractMostSignificantBits(); bits != 0; bits &= bits - 1)
                Check(text, position + BitOperations.TrailingZeroCount(bits), found);
        }

        for (; position + 1 < text.Length; position++)
        {
            var half = text[position + 1] & 0x0F;
            if (text[position + 1] == SecondByLowHalf[half] && text[position] == FirstByLowHalf[half])
                Check(text, position, found);
        }
    }

    private static void Check(ReadOnlySpan<byte> text, int position, List<(int Offset, Packing Packing)> found)
    {
        var (packing, mark, at) = Marks[text[position + 1] & 0x0F];
        // bzip2 is found by the magic of its first block, which follows "BZh" and a digit.
        var offset = position - at - (packing == Packing.Bzip2 ? 4 : 0);
        if (packing is null || offset < 0 || text.Length - offset < packing.HeaderSize || !text[(position - at)..].StartsWith(mark))
            return;
        var header = text[offset..];
        var isPlausible = packing == Packing.Gzip ? (header[3] & GzipReservedFlags) == 0
            : packing == Packing.Zlib ? DeflateProbe.LooksValid(header[2..])
            : packing == Packing.Bzip2 ? header.StartsWith("BZh"u8)
            : packing != Packing.Zip || ZipMember.IsHeader(header);
        if (isPlausible)
            found.Add((offset, packing));
    }
}
