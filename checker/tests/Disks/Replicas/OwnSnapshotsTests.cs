using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

internal sealed class OwnSnapshotsTests
{
    [Test]
    public void Changed_and_lost_rows_are_reported_and_missing_parts_only_for_complete_folders([Values] bool isWhole)
    {
        var snapshot = Sketch.State("n1", 8, Row("a", 5), Row("b", 5), Row("c", 5), Sealer.Tombstone("d", 5), Row("e", 6), Row("f", 6));
        var store = Sketch.State("n1", 9, Sketch.Sealed("a", 5), Sealer.Clear("c", 5, [2]));
        var notes = new AuditNotes();
        using var keys = Sketch.Keys();

        new OwnSnapshots(keys.Ring, isWhole ? [("n1", "final")] : [], notes).Judge([snapshot with { IsSnapshot = true, File = "snapshot" }, store]);

        string[] said =
        [
            "snapshot-differs: the snapshot of n1 at index 8 has version 5 of b, but its store no longer has it, at index 9",
            "snapshot-differs: the snapshot of n1 at index 8 has version 5 of c, but its store holds a different value, at index 9",
            "part-missing? part of the store of n1 may be missing: at index 9 it has no trace of the writes of 2 rows that are in its snapshot at index 8",
        ];
        Assert.That(notes.Said(), Is.EqualTo(isWhole ? said : said[..2]));
        Assert.That(notes.Result().Findings[^1].Whereabouts(), Is.EqualTo(isWhole ? "n1 final store" : "n1 final snapshot c"));
    }

    [TestCase("n1", 9UL, 1UL, 1)]
    [TestCase("n1", 10UL, 1UL, 0)]
    [TestCase("n1", 9UL, 2UL, 1)]
    [TestCase("n2", 9UL, 1UL, 0)]
    public void A_store_is_compared_with_the_own_snapshots_that_it_has_reached(string node, ulong index, ulong retained, int compared)
    {
        var notes = new AuditNotes();
        using var ring = new KeyRing();
        var store = Sketch.State("n1", 9, Sketch.Meta("min_retained_ts", retained));

        new OwnSnapshots(ring, [("n1", "final")], notes).Judge([Sketch.State(node, index) with { IsSnapshot = true }, store]);

        Assert.That(notes.Counted("snapshots-compared-with-store"), Is.EqualTo(compared));
        Assert.That(notes.Said(), Is.Empty);
    }

    private static ForgedRow Row(string key, ulong version) => Sealer.Clear(key, version, [1]);
}
