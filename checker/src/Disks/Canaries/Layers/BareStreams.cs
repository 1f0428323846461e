using System.Text.Unicode;
using Elastickv.Jepsen.Checker.Disks.Needles;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

/// <summary>
/// Detects compression formats that cannot be searched for at every offset. They are tried only at the start of a file
/// or of decompressed data.
/// </summary>
internal static class BareStreams
{
    /// <summary>The largest raw Snappy block to decompress, in bytes. Writers normally use smaller blocks.</summary>
    private const int MaximumBlock = 8 << 20;

    /// <param name="text">The beginning of a file or stream.</param>
    public static List<Packing> Of(ReadOnlySpan<byte> text, string name)
    {
        var found = new List<Packing>();
        if (text.Length < Packing.Lzip.HeaderSize)
            return found;
        if (text.StartsWith("LZIP\u0001"u8))
            found.Add(Packing.Lzip);
        if (name.EndsWith(".br", StringComparison.Ordinal))
            found.Add(Packing.Brotli);
        if (DeflateProbe.LooksValid(text))
            found.Add(Packing.Deflate);
        if (LooksLikeSnappy(text))
            found.Add(Packing.SnappyBlock);
        return found;
    }

    /// <summary>
    /// Searches the first 4 KiB of a binary file for raw deflate streams. This is too slow for whole disks.
    /// </summary>
    public static void FindAfterHeader(ReadOnlySpan<byte> text, List<(int Offset, Packing Packing)> found)
    {
        const int LongestHeader = 4096;
        var end = Utf8.IsValid(text) ? 0 : Math.Min(LongestHeader, text.Length - NeedleIndex.MinimumNeedle);
        for (var offset = 1; offset < end; offset++)
        {
            if (DeflateProbe.LooksValid(text[offset..]))
                found.Add((offset, Packing.Deflate));
        }
    }

    /// <summary>Decompresses a stream as one raw Snappy block. Returns null if it is invalid.</summary>
    public static MemoryStream? UnpackSnappy(Stream packed)
    {
        using var bytes = new MemoryStream();
        var piece = new byte[1 << 16];
        for (var read = packed.Read(piece); read > 0 && bytes.Length <= MaximumBlock; read = packed.Read(piece))
            bytes.Write(piece, 0, read);
        var block = bytes.GetBuffer().AsSpan(0, (int)bytes.Length);
        var plain = new byte[Math.Clamp(SnappyBlock.PlainLength(block), 0, MaximumBlock)];
        return SnappyBlock.TryDecode(block, plain, out var written, out _) ? new MemoryStream(plain, 0, written) : null;
    }

    private static bool LooksLikeSnappy(ReadOnlySpan<byte> text) =>
        SnappyBlock.PlainLength(text) is >= NeedleIndex.MinimumNeedle and <= MaximumBlock && SnappyBlock.LooksValid(text);
}
