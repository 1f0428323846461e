using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Writes a block of columns, and a table of such blocks.</summary>
internal sealed class ForgedColumns(int rows, int header = 0)
{
    private readonly List<(byte Type, Action<List<byte>> Write)> _columns = [];

    /// <summary>
    /// A table of one data block with the keys <c>row-0a</c>, <c>row-0b</c>, <c>row-1c</c>; the last value stands in a
    /// value block.
    /// </summary>
    public static byte[] Table(byte format, Func<byte[], byte[]>? changeData = null)
    {
        var data = new ForgedColumns(3, header: 4)
            .Prefixed(shift: 1, "row-", "", "0", "", "1", "")
            .Bytes(RawBytes.Utf8("a"), RawBytes.Utf8("b"), RawBytes.Utf8("c"))
            .Numbers(1_000 << 8, (7 << 8) | 1, 8 << 8, (9 << 8) | 1)
            .Bits(0b101)
            .Bytes([1, 2], [], [0x80, 2, 0, 1])
            .Bits(0b100)
            .Bits(0)
            .ToArray();
        data = changeData?.Invoke(data) ?? data;
        var table = new ForgedBlocks();
        table.Add(data);
        table.Add([5, 6, 7]);
        byte[] values = [.. table.Add([0, .. ForgedSnapshot.Little((ulong)data.Length + 5)[..2], 3]), 1, 2, 1];
        var index = table.Add(new ForgedColumns(1).Bytes([9]).Numbers(0, 0).Numbers(0, (ushort)data.Length).Bytes([[]]).ToArray());
        byte[] Names(bool inColumns, params (string Name, byte[] Value)[] entries) => inColumns
            ? new ForgedColumns(entries.Length)
                .Bytes([.. entries.Select(entry => RawBytes.Utf8(entry.Name))])
                .Bytes([.. entries.Select(entry => entry.Value)])
                .ToArray()
            : ForgedBlocks.Entries(entries);
        var properties = table.Add(Names(format >= 7, ("rocksdb.block.based.table.index.type", new byte[4])));
        var bytes = table.Footer(
            index,
            table.Add(Names(format >= 6, ("pebble.value_index", values), ("rocksdb.properties", properties))),
            format);
        if (format < 6)
            return bytes;
        byte[] attributes = format >= 7 ? new byte[4] : [];
        var checksum = Crc32C.Mask(Crc32C.Update(0, [.. bytes[^53..^12], .. attributes, .. bytes[^12..]]));
        return [.. bytes[..^12], .. attributes, .. ForgedSnapshot.Little(checksum)[..4], .. bytes[^12..]];
    }

    private ForgedColumns Numbers(ulong first, params ushort[] above) => Add(2, block => WriteNumbers(block, first, above));

    private ForgedColumns Bytes(params byte[][] pieces) => Add(3, block => WritePieces(block, [[], .. pieces]));

    private ForgedColumns Prefixed(byte shift, params string[] pieces) => Add(4, block =>
    {
        block.Add(shift);
        WritePieces(block, [.. pieces.Select(RawBytes.Utf8)]);
    });

    private ForgedColumns Bits(byte bits) => Add(1, block =>
    {
        block.Add(bits == 0 ? (byte)1 : (byte)0);
        if (bits != 0)
            block.AddRange([.. new byte[-block.Count & 7], .. ForgedSnapshot.Little(bits), .. ForgedSnapshot.Little(1)]);
    });

    private ForgedColumns Add(byte type, Action<List<byte>> write)
    {
        _columns.Add((type, write));
        return this;
    }

    private byte[] ToArray()
    {
        List<byte> head = [.. new byte[header], 1, (byte)_columns.Count, 0, (byte)rows, 0, 0, 0];
        List<byte> block = [.. new byte[head.Count + (5 * _columns.Count)]];
        foreach (var (type, write) in _columns)
        {
            head.AddRange([type, .. ForgedSnapshot.Little((ulong)block.Count)[..4]]);
            write(block);
        }

        return [.. head, .. block.Skip(head.Count), 0];
    }

    private static void WriteNumbers(List<byte> block, ulong first, IEnumerable<ushort> above)
    {
        block.AddRange(first == 0 ? [2] : [0x82, .. ForgedSnapshot.Little(first)]);
        block.AddRange([.. new byte[block.Count % 2], .. above.SelectMany(number => ForgedSnapshot.Little(number)[..2])]);
    }

    private static void WritePieces(List<byte> block, byte[][] pieces)
    {
        WriteNumbers(block, 0, pieces.Select((_, i) => (ushort)pieces.Take(i + 1).Sum(piece => piece.Length)));
        block.AddRange(pieces.SelectMany(piece => piece));
    }
}
