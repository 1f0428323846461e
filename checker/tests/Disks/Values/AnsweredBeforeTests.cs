using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Values;

/// <summary>What a store of a capture must hold of what clients saw before.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class AnsweredBeforeTests
{
    private readonly ForgedCluster _cluster = new();

    [Test]
    public void A_store_that_applied_every_logged_proposal_must_hold_all_acknowledged_writes() =>
        Assert.That(In(Run("n1", "n2", "n3"), applied: 329), Is.EqualTo(2));

    [Test]
    public void A_store_with_unapplied_proposals_need_not_hold_all_acknowledged_writes() => Assert.That(In(Run("n1", "n2", "n3"), applied: 328), Is.Null);

    [Test]
    public void Two_logs_of_three_are_enough() => Assert.That(In(Run("n2", "n3"), applied: 329), Is.EqualTo(2));

    [Test]
    public void A_node_that_was_captured_alone_may_have_been_cut_off() => Assert.That(In(Run("n2"), applied: 329), Is.Null);

    [Test]
    public void A_capture_without_healing_gives_no_acknowledgement_bound()
    {
        var run = Run("n1", "n2", "n3");

        Assert.That(In(run with { Timeline = [.. run.Timeline.Where(happened => happened.Kind != RunEventKind.Healed)] }, applied: 329), Is.Null);
    }

    [Test]
    public void An_earlier_capture_does_not_count()
    {
        var run = Run("n2", "n3");

        Assert.That(In(run with { Timeline = [new RunEvent(5, RunEventKind.Capture, "early", [], null), .. run.Timeline] }, applied: 329), Is.EqualTo(2));
    }

    [Test]
    public void A_log_that_cannot_be_read_may_hold_any_proposal()
    {
        var run = Run("n2", "n3");
        var unreadable = new DiskImage("n1", "final", [new DiskFile(Sketch.Wal, 4096, () => throw new IOException())]);

        Assert.That(In(run with { Disks = run.Disks.Add(unreadable) }, applied: 329), Is.Null);
    }

    private static long? In(RunRecord run, ulong applied) =>
        new AcknowledgedPrefix(run).In(new ReplicaState("n2", "final", "fsm.db", new StoreMeta(), applied, IsSnapshot: false, () => []));

    private RunRecord Run(params string[] captured)
    {
        var run = _cluster.Run();
        return run with
        {
            Disks = [.. run.Disks.Where(image => captured.Contains(image.Node))],
            Timeline = [new RunEvent(10, RunEventKind.Healed, "healed", [], null), new RunEvent(30, RunEventKind.Capture, "final", [.. captured], null)],
            History = new History([Operation(0, 20, OperationType.Invoke), Operation(1, 25, OperationType.Ok), Operation(2, 40, OperationType.Invoke)]),
        };
    }

    private static Operation Operation(long index, long time, OperationType type) =>
        new() { Index = index, Time = time, Process = 1, Type = type, Function = FunctionName.Write, Key = "k", Value = OperationValue.Of("v") };
}
