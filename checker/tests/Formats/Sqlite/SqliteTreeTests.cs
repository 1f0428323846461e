using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sqlite;

internal sealed class SqliteTreeTests
{
    /// <summary>SQLite file format §1.6 for 512 bytes: at most 477 of a table and 102 of an index, at least 39.</summary>
    [TestCase(13, 477, 477)]
    [TestCase(13, 478, 39)]
    [TestCase(13, 985, 477)]
    [TestCase(13, 986, 39)]
    [TestCase(10, 102, 102)]
    [TestCase(10, 103, 39)]
    [TestCase(10, 610, 102)]
    [TestCase(10, 611, 39)]
    public void A_long_payload_continues_in_overflow_pages(byte type, int length, int local)
    {
        var payload = Noise(length);
        byte[] cell = [.. ForgedDatabase.Number(length), .. new byte[type == 13 ? 1 : 0], .. payload[..local], .. local < length ? Big(3u) : []];
        var overflow = payload[local..].Chunk(508).Select((part, i) => Changed(new byte[512], 0, [.. Big((uint)i + 4), .. part])).ToArray();
        var tree = Tree([ForgedDatabase.Page(type, [cell]), .. overflow]);
        var found = tree.Cells(2).Single();

        Assert.That((found.Payload, found.Offset, found.Scattered, tree.Overflow.Count), Is.EqualTo((payload, 512L, local < length, overflow.Length)));
    }

    [TestCase(2, 10, "01", ExpectedResult = "a b c")]
    [TestCase(5, 13, "0109", ExpectedResult = "a c")]
    public string Only_an_index_has_payloads_between_its_children(byte interior, byte leaf, string head) =>
        Told(ForgedDatabase.Page(interior, [Hex("00000003 0162")], 4), ForgedDatabase.Page(leaf, [Hex(head + "61")]), ForgedDatabase.Page(leaf, [Hex(head + "63")]));

    [TestCase(7, "", 0, ExpectedResult = "(512, page 2 has an unknown type)")]
    [TestCase(13, "", 0, ExpectedResult = "(1024, a cell of page 2 is malformed)")]
    [TestCase(13, "01", 0, ExpectedResult = "(512, a cell of page 2 is malformed)")]
    [TestCase(10, "ff7f", 200, ExpectedResult = "(512, a cell of page 2 is malformed)")]
    [TestCase(10, "05", 4, ExpectedResult = "(512, a cell of page 2 extends beyond the page)")]
    [TestCase(10, "67", 42, ExpectedResult = "(512, a cell of page 2 extends beyond the page)")]
    [TestCase(10, "67", 43, ExpectedResult = "(512, the overflow chain of a cell of page 2 is broken)")]
    public string Damage_is_named_with_its_page(byte type, string head, int rest) => Told(ForgedDatabase.Page(type, [[.. Hex(head), .. Filled(rest)]]));

    [Test]
    public void A_cyclic_or_too_deep_tree_is_reported_as_damage()
    {
        Assert.That(Told(ForgedDatabase.Page(5, [], 2)), Is.EqualTo("(512, page 2 cannot be read or is used twice)"));
        Assert.That(Told([.. Enumerable.Range(3, 40).Select(next => ForgedDatabase.Page(5, [], (uint)next))]), Is.EqualTo("(17408, page 35 cannot be read or is used twice)"));
    }

    [TestCase("table,rows,rows,\u0002,sql", ExpectedResult = "k (512, a row does not hold a key and a value)")]
    [TestCase("index,rows,rows,\u0002,sql", ExpectedResult = " (0, it has no table 'rows')")]
    [TestCase("table,other,rows,\u0002,sql", ExpectedResult = " (0, it has no table 'rows')")]
    [TestCase("table,rows,rows,\u0002", ExpectedResult = " (0, it has no table 'rows')")]
    [TestCase(null, ExpectedResult = " ")]
    public string The_schema_leads_to_the_tree_of_rows(string? schema)
    {
        var first = schema is null ? ForgedDatabase.FirstPage() : ForgedDatabase.FirstPage(ForgedDatabase.Cell(schema.Split(',')));
        var store = new SqliteStore(FileOf([.. first, .. ForgedDatabase.Page(13, [ForgedDatabase.Cell("alone"), ForgedDatabase.Cell("k", "v")])]), null);
        return $"{Listed(store.Rows().Select(found => TextOf(found.Row.Key.Span)))} {Listed(store.Damage)}";
    }

    private static SqliteTree Tree(byte[][] pages) => new(new SqlitePages(FileOf(ForgedDatabase.Of(pages)), null));

    private static string Told(params byte[][] pages)
    {
        var tree = Tree(pages);
        return Listed(tree.Cells(2).Select(cell => TextOf(cell.Payload))) + Listed(tree.Damage);
    }
}
