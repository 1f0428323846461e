using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>Decompresses row values that were Snappy-compressed before encryption (spec §2.3).</summary>
internal static class CompressedBody
{
    private const int MaximumPlain = 64 << 20;

    /// <summary>
    /// Decompresses an envelope's plaintext if its compression flag is set. Returns false if the data is invalid or too
    /// large.
    /// </summary>
    public static bool TryUnpack(Envelope envelope, ref ReadOnlySpan<byte> plain)
    {
        if ((envelope.Flag & Envelope.Compressed) == 0)
            return true;
        var length = SnappyBlock.PlainLength(plain);
        if (length is < 0 or > MaximumPlain)
            return false;
        var inflated = new byte[length];
        if (!SnappyBlock.TryDecode(plain, inflated, out _, out _))
            return false;
        plain = inflated;
        return true;
    }
}
