using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

internal sealed class TableDamageTests
{
    private const string Set = "\u0001\u0007\0\0\0\0\0\0";
    private const string IndexType = "rocksdb.block.based.table.index.type";
    private const string NoValue = "(0, a value is in a value block that cannot be read)";

    /// <summary>21 bytes, 26 with its trailer.</summary>
    private static readonly byte[] Row = ForgedBlocks.Entries(("k" + Set, Utf8("v")));

    [TestCase(2, Set, "76", ExpectedResult = "Set 7 =v")]
    [TestCase(2, "1234567", "76", ExpectedResult = "(0, a data block holds a key without a trailer)")]
    [TestCase(3, "k" + Set, "2076", ExpectedResult = "Set 7 k=v")]
    [TestCase(3, "k\0\u0007\0\0\0\0\0\0", "", ExpectedResult = "Delete 7 k=")]
    [TestCase(3, "k" + Set, "", ExpectedResult = NoValue)]
    [TestCase(3, "k" + Set, "4076", ExpectedResult = NoValue)]
    [TestCase(3, "k" + Set, "80 010000", ExpectedResult = NoValue)]
    public string An_entry_has_a_trailer_and_from_format_3_on_a_prefix(byte format, string key, string value)
    {
        var table = new ForgedBlocks();
        return Told(table.Finish(table.Add(ForgedBlocks.Entries((key, Hex(value)))), format));
    }

    [TestCase(0, "ff", ExpectedResult = "(0, a data block is malformed)")]
    [TestCase(1, "00", ExpectedResult = "(0, a data block is malformed)")]
    [TestCase(1, "80", ExpectedResult = "(0, a data block is compressed with Snappy, but does not decompress)")]
    [TestCase(1, "05 00 61", ExpectedResult = "(0, a data block is compressed with Snappy, but does not decompress)")]
    [TestCase(2, "00", ExpectedResult = "(0, a data block is compressed with zlib, which is not supported)")]
    [TestCase(8, "00", ExpectedResult = "(0, a data block is compressed with MinLZ, which is not supported)")]
    [TestCase(9, "00", ExpectedResult = "(0, a data block is compressed in an unknown way (type 9))")]
    public string A_block_that_cannot_be_read_is_named(byte compression, string content)
    {
        var table = new ForgedBlocks();
        return Told(table.Finish(table.Add(Hex(content), compression)));
    }

    [Test]
    public void The_footer_says_what_can_be_read_and_verified()
    {
        var table = new ForgedBlocks();
        var bytes = table.Finish(table.Add(Row));

        Assert.That(Told(Changed(bytes, ^8, Hex("f7cff485b741e288"))), Is.EqualTo("Set 7 k=v"));
        Assert.That(Told(Changed(Changed(bytes, 22, 0, 0), ^53, 3)), Is.EqualTo("Set 7 k=v(58, it has checksum type 3, which is not verified)"));
        Assert.That(Told(Changed(bytes, ^12, 8)), Is.EqualTo("(111, it has table format 8, which is not supported)"));
        Assert.That(Told(Changed(bytes, ^1, 0)), Is.EqualTo("(111, it has no table footer)"));
        Assert.That(Told(Changed(bytes, ^50, Filled(11, 0xff))), Is.EqualTo("(111, it has no table footer)"));
        Assert.That(Told(Changed(bytes, ^51, 127)), Is.EqualTo("Set 7 k=v(45, a metaindex extends beyond the file) (177, part of the table is referenced by no index)"));
    }

    [Test]
    public void Indexes_that_are_malformed_are_named()
    {
        var table = new ForgedBlocks();

        Assert.That(Told(table.Footer(table.Add([1]), table.Add([1]))), Is.EqualTo("(6, the metaindex is malformed) (0, the index is malformed)"));
    }

    [Test]
    public void Handles_that_lead_outside_are_named()
    {
        Assert.That(
            Told(new ForgedBlocks().Finish([127, 1], 2, ("a", [0x80]))),
            Is.EqualTo("(19, the metaindex refers to a block outside the file) (0, the index refers to a block outside the file)"));
    }

    [TestCase("pebble.value_index", ExpectedResult = "Set 7 k=v(26, the index of its value blocks is malformed)")]
    [TestCase("rocksdb.properties", ExpectedResult = "Set 7 k=v(26, the properties block is malformed)")]
    [TestCase("filter", ExpectedResult = "Set 7 k=v")]
    public string Only_known_meta_blocks_are_looked_into(string name)
    {
        var table = new ForgedBlocks();
        return Told(table.Finish(table.Add(Row), 2, (name, table.Add([1]))));
    }

    [Test]
    public void An_index_may_have_two_levels()
    {
        Assert.That(Told(TwoLevels()), Is.EqualTo("Set 7 k=v"));
    }

    [TestCase(0, "data block")]
    [TestCase(26, "index partition")]
    [TestCase(45, "meta block")]
    [TestCase(109, "index")]
    [TestCase(128, "metaindex")]
    public void A_block_with_a_wrong_checksum_is_named_and_still_shown(int at, string what)
    {
        using var table = new TableFile(FileOf(Changed(TwoLevels(), at + 3, (byte)'?')));
        table.Damage.Clear();
        Assert.That(table.Blocks().Where(block => !block.Intact).Select(block => (block.Offset, block.Compressed)), Is.EqualTo(new[] { ((long)at, false) }));
        Assert.That(table.Damage.Single().Reason, Does.Match($"^the checksum of an? {what} is wrong$"));
    }

    [Test]
    public void A_block_referenced_by_no_index_is_reported_and_still_read()
    {
        var forged = new ForgedBlocks();
        forged.Add(Hex("02 04 6162"), 1);
        using var table = new TableFile(FileOf(forged.Finish(forged.Add(Snappier.Snappy.CompressToArray(new byte[1000]), 1))));

        Assert.That(Listed(table.Blocks().Select(block => (block.Content.Length, block.Compressed))), Is.EqualTo("(2, True) (1000, True) (14, False) (8, False)"));
        Assert.That(Listed(table.Damage), Is.EqualTo("(0, part of the table is referenced by no index, or by two)"));
    }

    [Test]
    public void A_value_block_with_a_wrong_checksum_is_named()
    {
        var forged = new ForgedBlocks();
        forged.Add([1]);
        var bytes = forged.Finish(forged.Add(Row), 3, ("pebble.value_index", [.. forged.Add([0, 0, 1]), 1, 1, 1]));
        using var table = new TableFile(FileOf(Changed(bytes, 0, 2)));

        Assert.That((Listed(table.Known().Gaps(bytes.Length)), Listed(table.Damage)), Is.EqualTo(("(0, 6)", "(0, the checksum of a value block is wrong)")));
    }

    private static byte[] TwoLevels()
    {
        var table = new ForgedBlocks();
        var partition = table.Add(ForgedBlocks.Entries(("z", table.Add(Row))));
        return table.Finish(partition, 2, ("rocksdb.properties", table.Add(ForgedBlocks.Entries(("a", [0, 0, 0, 0]), (IndexType, [2, 0, 0, 0])))));
    }

    private static string Told(byte[] file)
    {
        using var table = new TableFile(FileOf(file));
        return Listed(table.Operations().Select(one => $"{one.Kind} {one.Sequence} {TextOf(one.Key.Span)}={TextOf(one.Value.Span)}")) + Listed(table.Damage);
    }
}
