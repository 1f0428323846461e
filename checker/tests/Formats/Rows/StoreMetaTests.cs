using Elastickv.Jepsen.Checker.Formats.Rows;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Rows;

internal sealed class StoreMetaTests
{
    [Test]
    public void Known_metadata_rows_must_be_eight_bytes([Values("applied_index", "last_commit_ts", "min_retained_ts", "pending_min_retained_ts", "encryption_applied_index")] string name)
    {
        Assert.That((StoreMeta.IsLegal(Note(name, Little(5))), new StoreMeta().Take(Note(name, Little(5)))), Is.EqualTo((true, true)));
        Assert.That((StoreMeta.IsLegal(Note(name, new byte[9])), new StoreMeta().Take(Note(name, new byte[9]))), Is.EqualTo((false, false)));
        Assert.That(StoreMeta.IsLegal(Note(name + "x", Little(5))), Is.False);
    }

    [TestCase("", ExpectedResult = false)]
    [TestCase("00", ExpectedResult = true)]
    [TestCase("016b", ExpectedResult = true)]
    [TestCase("026b", ExpectedResult = false)]
    public bool The_cursor_of_a_rewrite_begins_with_a_flag(string value) => StoreMeta.IsLegal(new StoredRow(Utf8("!encryption|rewrite|cursor|1"), Hex(value), 0));

    [TestCase("applied_index", 2u, ExpectedResult = "2,,,True")]
    [TestCase("last_commit_ts", 2u, ExpectedResult = ",2,,True")]
    [TestCase("min_retained_ts", 1u, ExpectedResult = ",,1,True")]
    [TestCase("min_retained_ts", 2u, ExpectedResult = ",,2,False")]
    [TestCase("pending_min_retained_ts", 2u, ExpectedResult = ",,,False")]
    public string Each_metadata_row_sets_its_own_property(string name, uint value)
    {
        var meta = new StoreMeta();
        meta.Take(Note(name, Little(value)));
        return $"{meta.AppliedIndex},{meta.LastCommitTimestamp},{meta.MinimumRetainedTimestamp},{meta.RetainsAll}";
    }

    [TestCase("pending_min_retained_ts", "02000000 016b", ExpectedResult = 5UL)]
    [TestCase("pending_min_retained_ts", "02000000 016b 016b", ExpectedResult = 5UL)]
    [TestCase("pending_min_retained_ts", "03000000 016b", ExpectedResult = null)]
    [TestCase("min_retained_ts", "02000000 016b", ExpectedResult = null)]
    public ulong? Only_the_pending_mark_may_carry_the_collectors_cursor(string name, string cursor)
    {
        var (row, meta) = (Note(name, [.. Little(5), .. Hex(cursor)]), new StoreMeta());
        meta.Take(row);
        return StoreMeta.IsLegal(row) ? meta.RetentionMark : null;
    }

    private static StoredRow Note(string name, byte[] value) => new(Utf8("_meta_" + name), value, 0);
}
