using SharpCompress.Compressors.ZStandard;
using SharpCompress.Compressors.ZStandard.Unsafe;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>Opens zstd files that other programs wrote.</summary>
internal static class ZstdStreams
{
    /// <summary>The largest window exponent that <c>zstd --long</c> uses. The decoder's default is 27.</summary>
    private const int MaxWindowLog = 31;

    public static Stream Open(Stream packed)
    {
        var plain = new DecompressionStream(packed);
        plain.SetParameter(ZSTD_dParameter.ZSTD_d_windowLogMax, MaxWindowLog);
        return plain;
    }
}
