using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// An SSTable footer: checksum type, metaindex and index handles, attributes (format 7), footer checksum (from format
/// 6), version and magic.
/// </summary>
internal sealed record TableFooter(byte ChecksumType, BlockHandle MetaIndex, BlockHandle Index, uint Version)
{
    /// <summary>Checksum type of a masked CRC-32C over block and compression type.</summary>
    public const byte Crc32CChecksum = 1;

    private const int SmallestSize = 53;
    private const uint ChecksumFormat = 6;
    private const uint AttributesFormat = 7;
    private const uint NewestFormat = 7;
    private const int MagicSize = 8;

    private static ReadOnlySpan<byte> PebbleMagic => [0xF0, 0x9F, 0xAA, 0xB3, 0xF0, 0x9F, 0xAA, 0xB3];

    private static ReadOnlySpan<byte> RocksMagic => [0xF7, 0xCF, 0xF4, 0x85, 0xB7, 0x41, 0xE2, 0x88];

    public int Size => SizeOf(Version);

    /// <summary>Whether the table format is supported. If not, only <see cref="Version"/> is valid.</summary>
    public bool IsKnown => Version <= NewestFormat;

    /// <summary>Checks whether a file ends with the Pebble or RocksDB magic number.</summary>
    public static bool IsTable(RandomAccessFile file) =>
        file.TryRead(file.Length - MagicSize, MagicSize, out var magic) && IsMagic(magic);

    /// <summary>
    /// Finds the tables inside a file whose magic number is among the first bytes of a window. A footer names its
    /// table's last block, which tells where the table begins.
    /// </summary>
    public static List<(long Start, DiskFile Table)> FindTables(
        DiskFile file, ReadOnlySpan<byte> window, int count, long offset)
    {
        var tables = new List<(long, DiskFile)>();
        for (var at = 0; window[at..].IndexOf(PebbleMagic) is >= 0 and var skipped && at + skipped < count;)
        {
            at += skipped + MagicSize;
            using var head = new RandomAccessFile(Cut(file, 0, offset + at));
            var size = Read(head) is { IsKnown: true } footer
                ? Math.Max(footer.MetaIndex.End, footer.Index.End) + footer.Size
                : long.MaxValue;
            if (size <= head.Length && size < file.Length)
                tables.Add((head.Length - size, Cut(file, head.Length - size, size)));
        }

        return tables;

        static DiskFile Cut(DiskFile file, long start, long size) =>
            new(file.Path, size, () => new WindowStream(file.Open(), start, size));
    }

    public static TableFooter? Read(RandomAccessFile file)
    {
        const int Tail = MagicSize + sizeof(uint);
        if (!file.TryRead(file.Length - Tail, Tail, out var tail) || !IsMagic(tail.AsSpan(sizeof(uint))))
            return null;
        var version = BinaryPrimitives.ReadUInt32LittleEndian(tail);
        if (version > NewestFormat)
            return new TableFooter(Crc32CChecksum, default, default, version);
        if (!file.TryRead(file.Length - SizeOf(version), SizeOf(version), out var bytes))
            return null;
        var checksum = bytes.Length - Tail - sizeof(uint);
        var expected = Crc32C.Mask(Crc32C.Update(Crc32C.Update(0, bytes.AsSpan(0, checksum)), tail));
        if (version >= ChecksumFormat && BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(checksum)) != expected)
            return null;
        var cursor = new ByteCursor(bytes.AsSpan(1));
        if (!BlockHandle.TryParse(ref cursor, out var metaIndex) || !BlockHandle.TryParse(ref cursor, out var index))
            return null;
        return new TableFooter(bytes[0], metaIndex, index, version);
    }

    private static int SizeOf(uint version) =>
        SmallestSize + (version >= ChecksumFormat ? sizeof(uint) : 0) + (version >= AttributesFormat ? sizeof(uint) : 0);

    private static bool IsMagic(ReadOnlySpan<byte> magic) => magic.SequenceEqual(PebbleMagic) || magic.SequenceEqual(RocksMagic);
}
