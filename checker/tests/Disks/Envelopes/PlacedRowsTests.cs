using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class PlacedRowsTests
{
    private readonly AuditNotes _notes = new();

    [Test]
    public void Rows_are_checked_by_index_only_if_the_log_dates_them_or_they_are_deletions()
    {
        ForgedRow[] rows =
        [
            Sketch.Applied(150), Sealer.Tombstone("a", 5), Sealer.Clear("b", 5, []), Sketch.Sealed("c", 5, key: 2),
            Sealer.Clear("d", Sketch.Version(100), []), Sketch.Sealed("e", Sketch.Version(101)),
        ];

        var judged = Judge(Sketch.Node("n1", Sketch.Put(100, "d", []), Sketch.Put(101, "e", [1])).WithSnapshot(150, rows));

        Assert.That(judged, Is.EqualTo([false, true, false, false, true, true]));
        Assert.That(_notes.Said(), Is.Empty);
    }

    [TestCase(100UL, "at index 101")]
    [TestCase(102UL, "after index 102 was applied")]
    public void A_row_is_dated_by_the_later_of_its_log_index_and_the_applied_index(ulong applied, string when)
    {
        Judge(Sketch.Node("n1", Sketch.Put(101, "a", [])).WithStore(Sketch.Applied(1), Sketch.Applied(applied), Sealer.Clear("a", Sketch.Version(101), new byte[40])));

        Assert.That(_notes.Said(), Is.EqualTo([$"clear-after-cutover: the row of a on n1 is in cleartext, although it was written {when}, after the storage cutover (100)"]));
    }

    [TestCase(100UL, false, true)]
    [TestCase(101UL, false, false)]
    [TestCase(100UL, true, false)]
    public void The_next_applied_index_bounds_store_rows_but_not_snapshot_rows(ulong applied, bool isRewritten, bool isFound)
    {
        Judge(Sketch.Node("n1").WithSnapshot(150, Sketch.Sealed("b", 6)).WithStore(Sketch.Writer(1, "n1"), Sketch.Sealed("a", 5), Sketch.Applied(applied)), isRewritten);

        const string Said = "sealed-too-early: the row of a on n1 is encrypted, although it was written by index 100, before the storage cutover (100)";
        Assert.That(_notes.Said().SingleOrDefault(), Is.EqualTo(isFound ? Said : null));
    }

    [TestCase(150UL, 0, true)]
    [TestCase(151UL, 0, false)]
    [TestCase(150UL, 1, false)]
    public void In_its_first_epoch_a_node_may_use_a_key_only_after_its_rotation(ulong index, int epoch, bool isFound)
    {
        var own = (ushort)epoch;

        Judge(Sketch.Node("n2", Sketch.Rotate(150, 3)).WithSnapshot(index, Sketch.Writer(3, "n2", own, own), Sketch.Sealed("a", 5, key: 3, epoch: own, by: "n2")));

        const string Said = "key-too-early: the row of a on n2 is encrypted with key 3, which was introduced at index 150, although the row was written by index 150";
        Assert.That(_notes.Said().SingleOrDefault(), Is.EqualTo(isFound ? Said : null));
    }

    private bool[] Judge(ForgedNode node, bool isRewritten = false)
    {
        var run = Sketch.Run(node);
        using var keys = new DiskKeys(run);
        var (committed, written) = (CommittedLog.Of(run), WrittenValues.In(run));
        var (rotations, writes) = (Rotations.Of(run, keys, committed), LogWrites.Of(run, keys, committed, versions: null));
        var rows = new RowAuditor(keys, NodeDuties.Of(run), written, new Origins(keys, written), new RetiredKeys(run, keys, rotations), writes, _notes);
        var placed = new PlacedRows(run, keys, writes, rotations, new Lazy<KnownWriters>(KnownWriters.Of(run, keys)), isRewritten, rows);
        return [.. RowSources.Of(run.Disks[0]).SelectMany(source => source.Read().Select(row => placed.TryCheck(source, row)))];
    }
}
