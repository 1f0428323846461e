using System.Buffers.Binary;

namespace Elastickv.Jepsen.Checker.Formats.Bytes;

/// <summary>The CRC-32 of ISO 3309, as gzip uses it (RFC 1952, section 8), eight bytes at a time.</summary>
internal static class Crc32
{
    private const uint Polynomial = 0xEDB88320;
    private const int Width = 8;
    private const int Values = 256;
    private static readonly uint[] Tables = CreateTables();

    /// <summary>Extends a checksum with more bytes. Pass 0 to start.</summary>
    public static uint Update(uint crc, ReadOnlySpan<byte> bytes)
    {
        var state = ~crc;
        var tables = Tables;
        for (; bytes.Length >= Width; bytes = bytes[Width..])
        {
            var word = BinaryPrimitives.ReadUInt64LittleEndian(bytes) ^ state;
            state = 0;
            for (var i = 0; i < Width; i++)
                state ^= tables[((Width - 1 - i) * Values) + (int)((word >> (i * 8)) & 0xff)];
        }

        foreach (var value in bytes)
            state = (state >> 8) ^ tables[(byte)state ^ value];
        return ~state;
    }

    private static uint[] CreateTables()
    {
        var tables = new uint[Width * Values];
        for (var value = 0U; value < Values; value++)
        {
            var state = value;
            for (var bit = 0; bit < 8; bit++)
                state = (state >> 1) ^ ((state & 1) * Polynomial);
            tables[value] = state;
        }

        for (var i = Values; i < tables.Length; i++)
            tables[i] = (tables[i - Values] >> 8) ^ tables[(byte)tables[i - Values]];
        return tables;
    }
}
