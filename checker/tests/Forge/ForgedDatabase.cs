using System.Buffers.Binary;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Forge;

/// <summary>Writes SQLite's files by hand, in pages of 512 bytes.</summary>
internal static class ForgedDatabase
{
    /// <summary>A first page whose schema has the table <c>rows</c> at page 2, and these pages.</summary>
    public static byte[] Of(params byte[][] pages) => [.. FirstPage(Cell("table", "rows", "rows", "\u0002", "sql")), .. pages.SelectMany(page => page)];

    public static byte[] FirstPage(params byte[][] schema) => Changed(Page(13, schema, header: 100), 0, [.. "SQLite format 3\0"u8, 2, 0]);

    /// <summary>A page of a b-tree; the first cell stands at its very end.</summary>
    public static byte[] Page(byte type, byte[][] cells, uint? right = null, int header = 0)
    {
        var page = new byte[512];
        List<byte> head = [type, 0, 0, 0, (byte)cells.Length, 0, 0, 0, .. right is { } child ? Big(child) : []];
        var at = page.Length;
        foreach (var cell in cells)
        {
            at -= cell.Length;
            cell.CopyTo(page, at);
            head.AddRange(Big((ushort)at));
        }
        head.CopyTo(page, header);
        return page;
    }

    /// <summary>A cell of a table's leaf with short columns.</summary>
    public static byte[] Cell(params string?[] columns)
    {
        byte[] record = [(byte)(columns.Length + 1), .. columns.Select(column => (byte)(column is null ? 0 : 12 + (2 * column.Length))), .. Utf8(string.Concat(columns))];
        return [(byte)record.Length, 1, .. record];
    }

    /// <summary>A number in two bytes.</summary>
    public static byte[] Number(int value) => [(byte)(0x80 | (value >> 7)), (byte)(value & 0x7F)];

    public static byte[] Log(bool bigEndian, params (uint Number, bool Commits, byte[] Page)[] frames)
    {
        uint first = 0, second = 0;
        byte[] header = [.. Big(bigEndian ? 0x377F0683u : 0x377F0682u), .. Big(3007000u), .. Big((uint)frames[0].Page.Length), .. Big(0u), .. "saltSALT"u8];
        List<byte> log = [.. header, .. Sum(header)];
        foreach (var (number, commits, page) in frames)
        {
            byte[] head = [.. Big(number), .. Big(commits ? 9u : 0u)];
            log.AddRange([.. head, .. "saltSALT"u8, .. Sum([.. head, .. page]), .. page]);
        }
        return [.. log];

        byte[] Sum(byte[] bytes)
        {
            var words = bytes.Chunk(4).Select(word => bigEndian ? BinaryPrimitives.ReadUInt32BigEndian(word) : BinaryPrimitives.ReadUInt32LittleEndian(word));
            foreach (var pair in words.Chunk(2))
            {
                first += pair[0] + second;
                second += pair[1] + first;
            }
            return [.. Big(first), .. Big(second)];
        }
    }
}
