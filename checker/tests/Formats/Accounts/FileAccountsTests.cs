using System.Text;
using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Accounts;

internal sealed class FileAccountsTests
{
    [TestCase("\"note\":{\"version\":1}", false)]
    [TestCase("\"12\":1", false)]
    [TestCase("\"created\":\"a secret\"", false)]
    [TestCase("\"created\":1", false)]
    [TestCase("\"created\":\"2026-01-02T03:04:05Z\"", true)]
    public void A_field_that_no_sidecar_has_is_not_accounted_for(string field, bool isKnown)
    {
        var file = FileOf([.. Utf8("{" + field + ","), .. RealNode.Sidecar[1..]], "keys.json.tmp");

        Assert.That(Listed(FileAccounts.Of(ImageOf(), file).Parsed.Gaps(file.Length)), Is.EqualTo(isKnown ? "" : $"(1, {1 + field.Length})"));
    }

    [Test]
    public void An_unparsable_sidecar_is_not_accounted_for()
    {
        Assert.That(Count("keys.json", Utf8("{}")), Is.EqualTo((0, 0)));
    }

    [Test]
    public void A_torn_Raft_log_tail_counts_as_leftover_bytes_but_damage_does_not()
    {
        var log = new ForgedWal().ToArray(0);

        Assert.That(Count("wal/0.tmp", [.. log, 1, 2, 3]), Is.EqualTo((log.Length, 3)));
        Assert.That(Count("wal/0.tmp", [.. log, .. Filled(20)]), Is.EqualTo((log.Length, 0)));
    }

    [Test]
    public void A_snapshot_is_accounted_for_up_to_its_last_whole_row()
    {
        // 32 bytes of headers, two rows of 21, the checksum.
        var snapshot = ForgedSnapshot.Of([new ForgedRow([1, 1], [1, 2, 3]), new ForgedRow([2, 2], [1, 2, 3])]);

        Assert.That(Count("a", snapshot), Is.EqualTo((78, 0)));
        Assert.That(Count("a", snapshot[..70]), Is.EqualTo((53, 17)));
        Assert.That(Count("fsm-snap/a", Changed(snapshot, ^4, 0, 0, 0, 0)), Is.EqualTo((74, 0)));
    }

    [Test]
    public void Old_records_in_a_recycled_Pebble_log_count_as_leftover_bytes([Values("1.log", "MANIFEST-1")] string name)
    {
        var older = new ForgedPebbleLog(1).Record(Filled(39)).Record(Filled(39)).ToArray();

        Assert.That(Count(name, [.. Changed(older, 0, new ForgedPebbleLog(2).Record(Filled(9)).ToArray()), .. Filled(30)]), Is.EqualTo((20, 80)));
    }

    [Test]
    public void A_damaged_block_of_a_table_is_not_accounted_for()
    {
        var table = new ForgedBlocks();
        var bytes = table.Finish(table.Add(ForgedBlocks.Entries()));

        Assert.That(Count("1.sst", bytes), Is.EqualTo((bytes.Length, 0)));
        Assert.That(Count("1.sst", Changed(bytes, 0, 9)), Is.EqualTo((bytes.Length - 13, 0)));
    }

    [Test]
    public void Pages_of_a_database_are_parsed_or_free()
    {
        // Schema, rows, their overflow, a trunk that names the last page but one, and three more.
        var rows = ForgedDatabase.Page(13, [[.. ForgedDatabase.Number(547), 1, .. Filled(39), .. Big(3u)]]);
        var trunk = Changed(new byte[512], 0, Hex("00000000 00000002 00000005 00000006 00000007"));

        Assert.That(Count("a.db", Changed(ForgedDatabase.Of(rows, Filled(512), trunk, Filled(3 * 512)), 32, Big(4u))), Is.EqualTo((3 * 512, 3 * 512)));
    }

    [Test]
    public void A_freelist_trunk_is_read_only_up_to_its_capacity()
    {
        var trunk = Changed(Changed(new byte[512], 0, Hex("00000003 ffffffff")), 508, Big(4u));

        Assert.That(Count("a.db", Changed(ForgedDatabase.Of(ForgedDatabase.Page(13, []), trunk, Filled(512)), 32, Big(3u))), Is.EqualTo((1024, 1024)));
    }

    [TestCase("a-shm", 32_768, 3_007_000u, ExpectedResult = 32_768)]
    [TestCase("a-shm", 65_536, 0u, ExpectedResult = 65_536)]
    [TestCase("a-shm", 32_768, 1u, ExpectedResult = 0)]
    [TestCase("a-shm", 32_769, 0u, ExpectedResult = 0)]
    [TestCase("a", 32_768, 0u, ExpectedResult = 0)]
    public int A_SQLite_WAL_index_is_recognized_by_name_length_and_version(string name, int length, uint version) =>
        Count(name, Changed(new byte[length], 0, Little(version))).Parsed;

    [TestCase(1u, 536, ExpectedResult = 536)]
    [TestCase(1u << 20, 600, ExpectedResult = 536)]
    [TestCase((1u << 20) + 1, 536, ExpectedResult = 0)]
    [TestCase(0u, 536, ExpectedResult = 0)]
    [TestCase(1u, 535, ExpectedResult = 0)]
    public int Complete_frames_of_an_older_SQLite_WAL_count_as_leftover_bytes(uint page, int length)
    {
        var (parsed, left) = Count("a-wal", [.. ForgedDatabase.Log(false, (1, true, Filled(512))), .. Changed(Filled(length), 0, Big(page))]);

        Assert.That(parsed, Is.EqualTo(32 + 536));
        return left;
    }

    [Test]
    public void A_sidecar_may_have_shrunk_since_it_was_seen()
    {
        var file = FileOf(RealNode.Sidecar, "keys.json") with { Length = 10_000 };

        Assert.That(FileAccounts.Of(ImageOf(), file).Parsed.Gaps(RealNode.Sidecar.Length), Is.Empty);
    }

    [Test]
    public void A_row_of_the_schema_with_too_few_columns_names_no_tree()
    {
        Assert.That(Count("a.db", [.. ForgedDatabase.FirstPage(ForgedDatabase.Cell("table")), .. Filled(512)]), Is.EqualTo((512, 0)));
    }

    [Test]
    public void A_field_whose_name_or_time_is_no_text_is_not_accounted_for([Values("\"?\":1", "\"\\ud800\":1", "\"created\":\"2026-01-02\\ud800\"")] string field)
    {
        var file = FileOf(
            [.. Encoding.Latin1.GetBytes("{" + field.Replace('?', 'ÿ') + ","), .. RealNode.Sidecar[1..]], "keys.json");

        Assert.That(Listed(FileAccounts.Of(ImageOf(), file).Parsed.Gaps(file.Length)), Is.EqualTo($"(1, {1 + field.Length})"));
    }

    [Test]
    public void A_sidecar_may_begin_with_a_byte_order_mark()
    {
        var file = FileOf([.. Utf8("\uFEFF{\"a\":1,"), .. RealNode.Sidecar[1..]], "keys.json");

        Assert.That(Listed(FileAccounts.Of(ImageOf(), file).Parsed.Gaps(file.Length)), Is.EqualTo("(4, 9)"));
    }

    private static (int Parsed, int LeftBehind) Count(string path, byte[] content)
    {
        var account = FileAccounts.Of(ImageOf(), FileOf(content, path));
        return ((int)account.Parsed.LengthIn(content.Length), (int)account.Residue.LengthIn(content.Length));
    }
}
