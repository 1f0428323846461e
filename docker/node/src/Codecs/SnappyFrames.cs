using IronSnappy;

namespace Elastickv.Node.Codecs;

/// <summary>Snappy's framing format. IronSnappy's own streams cannot read back what they wrote.</summary>
internal static class SnappyFrames
{
    private static byte[] Start => [0xFF, 6, 0, 0, .. "sNaPpY"u8];

    public static byte[] Encode(byte[] plain) => [.. Start, .. plain.Chunk(1 << 16).SelectMany(Frame)];

    /// <summary>Reads what <see cref="Encode"/> wrote. The caller has verified the bytes.</summary>
    public static byte[] Decode(ReadOnlySpan<byte> frames)
    {
        List<byte> plain = [];
        for (frames = frames[Start.Length..]; !frames.IsEmpty;)
        {
            var end = 4 + (int)(BitConverter.ToUInt32(frames) >> 8);
            plain.AddRange(Snappy.Decode(frames[8..end]));
            frames = frames[end..];
        }

        return [.. plain];
    }

    private static byte[] Frame(byte[] chunk)
    {
        var (block, crc) = (Snappy.Encode(chunk), uint.RotateRight(Castagnoli.Compute(chunk), 15) + 0xA282EAD8);
        return [.. BitConverter.GetBytes((block.Length + 4) << 8), .. BitConverter.GetBytes(crc), .. block];
    }
}
