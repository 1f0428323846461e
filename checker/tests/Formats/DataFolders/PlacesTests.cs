using Elastickv.Jepsen.Checker.Formats.DataFolders;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class PlacesTests
{
    [TestCase("n1/wal/0000000000000000-00000000000000ab.wal", ExpectedResult = Place.RaftLog)]
    [TestCase("wal/0000000000000000-00000000000000ab.wal (deleted 3)", ExpectedResult = Place.RaftLog)]
    [TestCase("wal/0000000000000000-00000000000000AB.wal", ExpectedResult = Place.Other)]
    [TestCase("wal/0000000000000000_00000000000000ab.wal", ExpectedResult = Place.Other)]
    [TestCase("wal/0000000000000000-00000000000000abx.wal", ExpectedResult = Place.Other)]
    [TestCase("wal/12.tmp", ExpectedResult = Place.RaftLog)]
    [TestCase("wal/1x.tmp", ExpectedResult = Place.Other)]
    [TestCase("wal/.tmp", ExpectedResult = Place.Other)]
    [TestCase("wal/notes", ExpectedResult = Place.Other)]
    [TestCase("fsm.db/000001.log", ExpectedResult = Place.Store)]
    [TestCase("n1/fsm.db", ExpectedResult = Place.Other)]
    [TestCase("fsm-snap/a", ExpectedResult = Place.Snapshots)]
    [TestCase("encryption/a", ExpectedResult = Place.Sidecar)]
    [TestCase("keys.json.tmp", ExpectedResult = Place.Sidecar)]
    [TestCase("node.log", ExpectedResult = Place.NodeLog)]
    [TestCase("node.log (deleted)", ExpectedResult = Place.NodeLog)]
    [TestCase("corer", ExpectedResult = Place.Other)]
    public Place Files_are_classified_by_path(string path) => Places.Of(path);

    [Test]
    public void Dumps_are_known_by_name([Values("core", "core.1", "core_1", "a.core", "a.dmp", "a.mdmp", "a.hprof", "a.pprof", "a.gcdump")] string name)
    {
        Assert.That(Places.Of("tmp/" + name), Is.EqualTo(Place.Dump));
    }

    [TestCase("a", "7f454c46", "0400", ExpectedResult = Place.Dump)]
    [TestCase("a", "7f454c46", "0004", ExpectedResult = Place.Dump)]
    [TestCase("a", "7f454c46", "0200", ExpectedResult = Place.Other)]
    [TestCase("a", "7f454c46", "04", ExpectedResult = Place.Other)]
    [TestCase("a", "7f454c47", "0400", ExpectedResult = Place.Other)]
    [TestCase("fsm.db/a", "7f454c46", "0400", ExpectedResult = Place.Store)]
    public Place A_core_dump_is_recognized_by_its_header_if_the_path_is_not_conclusive(string path, string magic, string type) =>
        Places.Of(FileOf([.. Hex(magic), .. new byte[12], .. Hex(type)], path));

    [Test]
    public void Each_place_has_a_name()
    {
        Assert.That(
            string.Join(", ", Enum.GetValues<Place>().Select(Places.Describe)),
            Is.EqualTo("the Raft log, the store, the snapshots, the sidecar's directory, the node's log, a dump of the node's memory, a file name, another file"));
    }

    [Test]
    public void A_file_that_has_shrunk_since_it_was_seen_is_no_core()
    {
        Assert.That(Places.Of(FileOf([0x7f]) with { Length = 100 }), Is.EqualTo(Place.Other));
    }
}
