using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.States;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReplicaStatesTests
{
    private readonly AuditNotes _notes = new();

    [Test]
    public void Snapshots_are_indexed_by_file_name_and_the_store_by_its_applied_index()
    {
        var states = ReplicaStates.Of(Sketch.Node("n1").WithSnapshot(9, Sketch.Applied(8)).WithStore(Sketch.Applied(11), Sketch.Applied(12)).Image("final"), _notes);

        Assert.That(states.Select(state => (state.File, state.Index, state.IsSnapshot)), Is.EqualTo(
            [("data/n1/fsm-snap/0000000000000009.fsm", 9UL, true), ("fsm.db", 12UL, false)]));
    }

    [Test]
    public void A_snapshot_that_has_a_key_twice_is_not_in_order()
    {
        const string Snapshot = "data/n1/fsm-snap/0000000000000009.fsm";

        var states = ReplicaStates.Of(Sketch.Node("n1").WithSnapshot(9, Sketch.Applied(9), Sketch.Applied(9), Sealer.Clear("z", 1, [])).Image("final"), _notes);

        Assert.That(states, Is.Empty);
        Assert.That(_notes.Said(), Is.EqualTo([$"rows-out-of-order? the rows in {Snapshot} of n1 are not in key order, so they were not compared"]));
        Assert.That(_notes.Result().Findings[0].Whereabouts(), Is.EqualTo($"n1 final {Snapshot}"));
    }

    [Test]
    public void The_latest_operation_on_a_key_wins_whichever_file_is_read_first()
    {
        var node = Sketch.Node("n1").WithFile("data/n1/fsm.db/000005.log", Sketch.StoreLog(5, 2, Sketch.Applied(12))).WithStore(Sketch.Applied(11));

        Assert.That(ReplicaStates.Of(node.Image("final"), _notes).Single().Index, Is.EqualTo(12));
    }
}
