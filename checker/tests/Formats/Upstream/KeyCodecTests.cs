using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Upstream;

internal sealed class KeyCodecTests
{
    private const string Version5 = "fffffffffffffffa";
    private const string OldOptions = "comparer=leveldb.BytewiseComparator";
    private const string NewOptions = "comparer=elastickv.mvcc.memcomparable.v2";

    [Test]
    public void Keys_survive_a_round_trip_and_sort_by_name_with_the_newest_version_first()
    {
        var random = new Random(1);
        var versions = Enumerable.Range(0, 2000)
            .Select(_ => (Name: random.GetItems<byte>([0, 1, 0xFF, 0x21], random.Next(6)), Age: random.Next(3)))
            .OrderBy(one => Convert.ToHexString(one.Name), StringComparer.Ordinal).ThenBy(one => one.Age)
            .Select(one => one.Name.Concat(ForgedSnapshot.Big(~(ulong)(2 - one.Age))).ToArray())
            .ToList();

        var stored = versions.ConvertAll(KeyCodec.Comparable.Encode);

        Assert.That(stored.Select(key => KeyCodec.Comparable.Decode(key)), Is.EqualTo(versions));
        Assert.That(stored.Select(key => Convert.ToHexString(key)), Is.Ordered.Using<string>(StringComparer.Ordinal));
        Assert.That(versions.Select(key => KeyCodec.Plain.Decode(KeyCodec.Plain.Encode(key))), Is.EqualTo(versions));
    }

    [TestCase("_meta_x", "", "00", "")]
    [TestCase("a", "00" + Version5, "01", "00ff 0001" + Version5)]
    [TestCase("!txn|meta|raft-control|x", "ffffffffffffffff", "00", "")]
    public void Each_kind_of_key_has_its_layout(string name, string plainEnd, string start, string storedEnd)
    {
        byte[] plain = [.. Utf8(name), .. Hex(plainEnd)], stored = [.. Hex(start), .. Utf8(name), .. Hex(storedEnd)];

        Assert.That(KeyCodec.Comparable.Encode(plain), Is.EqualTo(stored));
        Assert.That(KeyCodec.Comparable.Decode(stored), Is.EqualTo(plain));
    }

    [TestCase("")]
    [TestCase("02 61 0001" + Version5)]
    [TestCase("01 61" + Version5)]
    [TestCase("01 00 61 0001" + Version5)]
    [TestCase("00 61" + Version5)]
    public void A_malformed_key_is_not_decoded(string stored) =>
        Assert.That(KeyCodec.Comparable.Decode(Hex(stored)), Is.Null);

    /// <summary>The row's key is valid in both encodings, so only its surroundings tell which it has.</summary>
    [TestCase("fsm.db", "fsm.db/" + ComparableRows.Marker, ComparableRows.Format, ExpectedResult = "a")]
    [TestCase("fsm.db", "fsm.db/OPTIONS-000003", OldOptions, ExpectedResult = "\u0001a\0\u0001")]
    [TestCase("fsm.db-restore-1", "fsm.db-restore-1/OPTIONS-000003", NewOptions, ExpectedResult = "a")]
    [TestCase("fsm.db-restore-1", "fsm.db/OPTIONS-000003", OldOptions, ExpectedResult = "a")]
    public string A_file_has_the_codec_that_its_own_folder_declares(string folder, string marker, string content)
    {
        var log = FileOf(
            Sketch.StoreLog(4, 1, ComparableRows.Clear(ComparableRows.Key("a", 5), "")), $"{folder}/000004.log");

        return TextOf(new PebbleRows(ImageOf(log, FileOf(Utf8(content), marker)), log).Read().Single().UserKey.Span);
    }

    [Test]
    public void A_file_without_a_marker_has_old_keys_if_any_key_is_old()
    {
        var lookalike = ComparableRows.Clear(ComparableRows.Key("a", 5), "");
        var log = FileOf(Sketch.StoreLog(4, 1, lookalike, Sketch.Applied(3)), "old/000004.log");
        var image = ImageOf(log, FileOf(Utf8(ComparableRows.Format), $"fsm.db/{ComparableRows.Marker}"));

        Assert.That(new PebbleRows(image, log).Read().First().Key.ToArray(), Is.EqualTo(lookalike.Key));
    }
}
