using System.IO.Compression;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>Decompresses zstd, whichever program wrote it.</summary>
internal static class ZstdStreams
{
    /// <summary>The largest window exponent that <c>zstd --long</c> uses. The decoder's default is 27.</summary>
    private const int MaxWindowLog = 31;

    public static Stream Open(Stream packed) =>
        new ZstandardStream(packed, new ZstandardDecompressionOptions { MaxWindowLog2 = MaxWindowLog });
}
