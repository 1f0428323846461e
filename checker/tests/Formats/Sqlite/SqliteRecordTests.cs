using Elastickv.Jepsen.Checker.Formats.Sqlite;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sqlite;

internal sealed class SqliteRecordTests
{
    [TestCase("7f 01", ExpectedResult = "7f, 1 left")]
    [TestCase("81 80 00", ExpectedResult = "4000, 0 left")]
    [TestCase("8080808080808081 ff 01", ExpectedResult = "1ff, 1 left")]
    [TestCase("81", ExpectedResult = null)]
    public string? The_ninth_byte_of_a_varint_contributes_all_eight_bits(string bytes)
    {
        ReadOnlySpan<byte> rest = Hex(bytes);
        return SqliteVarint.TryRead(ref rest, out var value) ? $"{value:x}, {rest.Length} left" : null;
    }

    [TestCase("0c 01 02 03 04 05 06 07 08 09 0c 11", 34, ExpectedResult = "1 2 3 4 6 8 8 0 0 0 2")]
    [TestCase("02 0c", 0, ExpectedResult = "0")]
    [TestCase("00", 0, ExpectedResult = "")]
    [TestCase("02 04", 3, ExpectedResult = null)]
    [TestCase("02 0a", 9, ExpectedResult = null)]
    [TestCase("02 0b", 9, ExpectedResult = null)]
    [TestCase("02 81", 9, ExpectedResult = null)]
    [TestCase("06 908080800c", 9, ExpectedResult = null)]
    [TestCase("03 01", 0, ExpectedResult = null)]
    [TestCase("", 0, ExpectedResult = null)]
    public string? The_serial_type_determines_the_column_length(string header, int content)
    {
        var columns = new List<ReadOnlyMemory<byte>?>();
        return SqliteRecord.TryRead((byte[])[.. Hex(header), .. Filled(content)], columns) ? Listed(columns.Select(column => column?.Length)) : null;
    }

    [TestCase(64, ExpectedResult = true)]
    [TestCase(65, ExpectedResult = false)]
    public bool A_record_has_up_to_64_columns(int count) => SqliteRecord.TryRead((byte[])[(byte)(count + 1), .. new byte[count]], []);

    [Test]
    public void A_column_of_NULL_is_not_an_empty_one()
    {
        var columns = new List<ReadOnlyMemory<byte>?>();

        Assert.That((SqliteRecord.TryRead(Hex("03 00 0c"), columns), columns[0].HasValue, columns[1].HasValue), Is.EqualTo((true, false, true)));
    }
}
