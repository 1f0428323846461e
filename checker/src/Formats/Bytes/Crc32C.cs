using System.Buffers.Binary;
using System.Numerics;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>CRC-32C (Castagnoli), as the etcd WAL, snapshot footers and Pebble use it.</summary>
internal static class Crc32C
{
    /// <summary>Extends a checksum with more bytes. Pass 0 to start.</summary>
    public static uint Update(uint crc, ReadOnlySpan<byte> bytes)
    {
        var state = ~crc;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
            state = BitOperations.Crc32C(state, BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        foreach (var value in bytes)
            state = BitOperations.Crc32C(state, value);
        return ~state;
    }

    /// <summary>
    /// Masks a CRC as LevelDB and Pebble store it, so that data with embedded CRCs can itself be checksummed.
    /// </summary>
    public static uint Mask(uint crc) => BitOperations.RotateRight(crc, 15) + 0xA282EAD8;
}
