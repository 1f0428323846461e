using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class ByteCursorTests
{
    [TestCase("00 ff", ExpectedResult = "0, 1 left")]
    [TestCase("7f", ExpectedResult = "127, 0 left")]
    [TestCase("80 01", ExpectedResult = "128, 0 left")]
    [TestCase("ffffffffffffffffff 01", ExpectedResult = "18446744073709551615, 0 left")]
    [TestCase("80808080808080808080 01", ExpectedResult = "none, 11 left")]
    [TestCase("80", ExpectedResult = "none, 1 left")]
    public string A_varint_has_up_to_ten_groups_of_seven_bits(string bytes)
    {
        var cursor = new ByteCursor(Hex(bytes));
        return cursor.TryVarint(out var value) ? $"{value}, {cursor.Remaining} left" : $"none, {cursor.Remaining} left";
    }

    [TestCase("08 05 ff", ExpectedResult = "1: 5 '', 1 left")]
    [TestCase("11 6162636465666768", ExpectedResult = "2: 0 'abcdefgh', 0 left")]
    [TestCase("1a 02 6162", ExpectedResult = "3: 0 'ab', 0 left")]
    [TestCase("25 61626364", ExpectedResult = "4: 0 'abcd', 0 left")]
    [TestCase("f8ffffff3f 01", ExpectedResult = "2147483647: 1 '', 0 left")]
    [TestCase("8080808040 01", ExpectedResult = "none, 6 left")]
    [TestCase("00 01", ExpectedResult = "none, 2 left")]
    [TestCase("0b 01", ExpectedResult = "none, 2 left")]
    [TestCase("1a 03 6162", ExpectedResult = "none, 4 left")]
    [TestCase("1a 8180808010 61", ExpectedResult = "none, 7 left")]
    [TestCase("1a 80", ExpectedResult = "none, 2 left")]
    public string A_field_is_taken_whole_or_not_at_all(string bytes)
    {
        var cursor = new ByteCursor(Hex(bytes));
        return cursor.TryField(out var field) ? $"{field.Number}: {field.Value} '{TextOf(field.Bytes)}', {cursor.Remaining} left" : $"none, {cursor.Remaining} left";
    }

    [Test]
    public void Numbers_are_read_big_endian_and_are_zero_past_the_end()
    {
        var cursor = new ByteCursor(Hex("01 0002 00000003 0000000000000004"));

        Assert.That((cursor.TryByte(out var a), cursor.TryUInt16(out var b), cursor.TryUInt32(out var c), cursor.TryUInt64(out var d)), Is.EqualTo((true, true, true, true)));
        Assert.That($"{a} {b} {c} {d}", Is.EqualTo("1 2 3 4"));
        Assert.That((cursor.TryByte(out a), cursor.TryUInt16(out b), cursor.TryUInt32(out c), cursor.TryUInt64(out d)), Is.EqualTo((false, false, false, false)));
        Assert.That($"{a} {b} {c} {d}", Is.EqualTo("0 0 0 0"));
    }
}
