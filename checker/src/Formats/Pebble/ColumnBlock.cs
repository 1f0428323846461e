using System.Buffers.Binary;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// A block that stores columns (table format 5 and later): version ‖ LE2 columns ‖ LE4 rows, then type ‖ LE4 offset of
/// each column. Numbers within a column are aligned to their width, counted from the beginning of the block.
/// </summary>
/// <remarks>Every member throws <see cref="InvalidDataException"/> if the block is malformed.</remarks>
internal sealed class ColumnBlock
{
    private const int HeaderSize = 7;
    private const int ColumnHeaderSize = 5;
    private const byte KnownVersion = 1;
    private const byte HasBase = 0x80;
    private const byte NoBitSet = 1;

    /// <summary>The limit on a block's total decoded key bytes, since prefix compression can expand greatly.</summary>
    private const long MaximumKeyBytes = 256 << 20;

    private readonly ReadOnlyMemory<byte> _block;
    private readonly int _header;

    /// <param name="block">The plain block.</param>
    /// <param name="header">Where the header begins: a data block has other bytes before it.</param>
    public ColumnBlock(ReadOnlyMemory<byte> block, int header)
    {
        (_block, _header) = (block, header);
        var head = Take(header, HeaderSize).Span;
        if (head[0] != KnownVersion)
            throw new InvalidDataException($"has column block version {head[0]}, which is not supported");
        Columns = BinaryPrimitives.ReadUInt16LittleEndian(head[1..]);
        var rows = BinaryPrimitives.ReadUInt32LittleEndian(head[3..]);
        Rows = rows <= block.Length ? (int)rows : throw Malformed();
    }

    private enum ColumnType : byte
    {
        Bits = 1,
        Numbers = 2,
        Bytes = 3,
        PrefixedBytes = 4,
    }

    public int Columns { get; }

    public int Rows { get; }

    public ulong[] Numbers(int column) => ReadNumbers(Start(column, ColumnType.Numbers), Rows, out _);

    public bool[] Bits(int column)
    {
        var start = Start(column, ColumnType.Bits);
        var bits = new bool[Rows];
        if (Take(start, 1).Span[0] == NoBitSet)
            return bits;
        var bytes = Take(Align(start + 1, sizeof(ulong)), (Rows + 7) / 8).Span;
        for (var row = 0; row < Rows; row++)
            bits[row] = (bytes[row / 8] & (1 << (row % 8))) != 0;
        return bits;
    }

    public ReadOnlyMemory<byte>[] Bytes(int column) => Rows == 0 ? [] : ReadPieces(Start(column, ColumnType.Bytes), Rows)[1..];

    /// <summary>
    /// Decodes a column of prefix-compressed keys: one global prefix, then per power-of-two bundle a prefix and each
    /// key's suffix. An empty suffix repeats the previous key.
    /// </summary>
    public byte[][] PrefixedBytes(int column)
    {
        var start = Start(column, ColumnType.PrefixedBytes);
        var shift = Take(start, 1).Span[0];
        if (Rows == 0 || shift > 30)
            throw Malformed();
        var pieces = ReadPieces(start + 1, Rows + 1 + ((Rows - 1) >> shift));
        var keys = new byte[Rows][];
        ReadOnlyMemory<byte> bundle = default, rest = default;
        var (next, total) = (1, 0L);
        for (var row = 0; row < Rows; row++)
        {
            if (row % (1 << shift) == 0)
                (bundle, rest) = (pieces[next++], default);
            var piece = pieces[next++];
            rest = piece.IsEmpty ? rest : piece;
            keys[row] = [.. pieces[0].Span, .. bundle.Span, .. rest.Span];
            total += keys[row].Length;
            if (total > MaximumKeyBytes)
                throw Malformed();
        }

        return keys;
    }

    private static InvalidDataException Malformed() => new("is malformed");

    private static long Align(long offset, int width) => (offset + width - 1) / width * width;

    /// <summary>
    /// Reads an offset array and slices the bytes that follow it. The first slice is the data before the first offset.
    /// </summary>
    private ReadOnlyMemory<byte>[] ReadPieces(long start, int count)
    {
        var offsets = ReadNumbers(start, count + 1, out var data);
        var pieces = new ReadOnlyMemory<byte>[offsets.Length];
        var from = 0UL;
        for (var i = 0; i < offsets.Length; from = offsets[i++])
        {
            if (offsets[i] < from || offsets[i] > (ulong)_block.Length)
                throw Malformed();
            pieces[i] = Take(data + (long)from, (long)(offsets[i] - from));
        }

        return pieces;
    }

    /// <summary>
    /// Decodes an integer column: a width byte, an LE8 base if its top bit is set, and a delta per value.
    /// </summary>
    private ulong[] ReadNumbers(long at, int count, out long end)
    {
        end = at;
        if (count == 0)
            return [];
        var encoding = Take(at++, 1).Span[0];
        var width = encoding & ~HasBase;
        if (width is not (0 or 1 or 2 or 4 or 8))
            throw Malformed();
        var first = 0UL;
        if ((encoding & HasBase) != 0)
        {
            first = BinaryPrimitives.ReadUInt64LittleEndian(Take(at, sizeof(ulong)).Span);
            at += sizeof(ulong);
        }

        at = Align(at, Math.Max(1, width));
        var bytes = Take(at, (long)count * width).Span;
        end = at + bytes.Length;
        var numbers = new ulong[count];
        for (var i = 0; i < count; i++)
        {
            for (var place = 0; place < width; place++)
                numbers[i] |= (ulong)bytes[(i * width) + place] << (8 * place);
            numbers[i] += first;
        }

        return numbers;
    }

    private long Start(int column, ColumnType type)
    {
        var head = Take(_header + HeaderSize + (column * ColumnHeaderSize), ColumnHeaderSize).Span;
        return column < Columns && head[0] == (byte)type ? BinaryPrimitives.ReadUInt32LittleEndian(head[1..]) : throw Malformed();
    }

    private ReadOnlyMemory<byte> Take(long offset, long count) =>
        offset + count <= _block.Length ? _block.Slice((int)offset, (int)count) : throw Malformed();
}
