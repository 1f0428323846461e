using Elastickv.Jepsen.Checker.Formats.Rows;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Rows;

internal sealed class StoredRowTests
{
    [TestCase("12345678", 9, ExpectedResult = RowKind.Version)]
    [TestCase("1234567", 9, ExpectedResult = RowKind.Unknown)]
    [TestCase("12345678", 8, ExpectedResult = RowKind.Unknown)]
    [TestCase("!encryption|rewrite|cursor|", 9, ExpectedResult = RowKind.Meta)]
    public RowKind A_version_has_room_for_timestamp_and_header(string key, int length) => new StoredRow(Utf8(key), new byte[length], 0).Kind;

    [Test]
    public void A_key_is_shown_in_ASCII_and_cut()
    {
        Assert.That(PrintableKey.Of(Hex("1f 20 7e 7f")), Is.EqualTo(@"\x1f ~\x7f"));
        Assert.That(PrintableKey.Of(Filled(201)), Is.EqualTo(new string('x', 200)));
    }
}
