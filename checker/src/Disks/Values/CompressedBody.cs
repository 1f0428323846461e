using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>The body of a row that was compressed before it was sealed (spec §2.3).</summary>
internal static class CompressedBody
{
    /// <summary>Longer plain texts of compressed bodies are refused.</summary>
    private const int MaximumPlain = 64 << 20;

    /// <summary>Unpacks what an envelope held, if its flag says so; false when that cannot be done.</summary>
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
