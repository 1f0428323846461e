using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class ColumnTableTests
{
    [Test]
    public void Rows_are_read_from_columns([Range(5, 7)] byte format)
    {
        using var table = new TableFile(RawBytes.FileOf(ForgedColumns.Table(format)));

        var rows = table.Operations()
            .Select(row => $"{RawBytes.TextOf(row.Key.Span)} {row.Sequence} {row.Kind} {Convert.ToHexString(row.Value.Span)}");

        Assert.That(rows, Is.EqualTo(["row-0a 1007 Set 0102", "row-0b 1008 Delete ", "row-1c 1009 Set 0607"]));
        Assert.That(table.Damage, Is.Empty);
    }

    [TestCase(4, "column block version 9")]
    [TestCase(5, "9 columns")]
    public void An_unknown_layout_is_named(int at, string reason)
    {
        using var table = new TableFile(RawBytes.FileOf(ForgedColumns.Table(5, data => RawBytes.Changed(data, at, 9))));

        Assert.That(table.Operations(), Is.Empty);
        Assert.That(table.Damage.Single().Reason, Does.Contain(reason));
    }

    [Test]
    public void A_changed_byte_of_a_data_block_yields_rows_or_damage([Values(0, 0x7F, 0xFF)] byte value)
    {
        for (var at = 0; at < 150; at++)
        {
            using var table = new TableFile(
                RawBytes.FileOf(ForgedColumns.Table(7, data => RawBytes.Changed(data, at % data.Length, value))));

            Assert.That(table.Operations().Count() + table.Damage.Count, Is.Positive, $"byte {at}");
        }
    }

    [Test]
    public void A_footer_with_a_wrong_checksum_is_rejected()
    {
        using var table = new TableFile(RawBytes.FileOf(RawBytes.Changed(ForgedColumns.Table(6), ^20, 1)));

        Assert.That(table.Damage.Single().Reason, Is.EqualTo("it has no table footer"));
    }
}
