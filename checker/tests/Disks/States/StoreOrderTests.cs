using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.States;

internal sealed class StoreOrderTests
{
    [TestCase(0UL, 0UL, 10UL)]
    [TestCase(1UL, 0UL, 20UL)]
    [TestCase(2UL, 20UL, 30UL)]
    [TestCase(4UL, 20UL, 30UL)]
    [TestCase(5UL, 30UL, null)]
    public void An_operation_is_bounded_by_the_adjacent_applied_indexes_except_the_very_first(ulong sequence, ulong before, ulong? behind)
    {
        var order = StoreOrder.Of(TwoLogs());

        Assert.That((order.AppliedBefore(sequence), order.AppliedAfter(sequence)), Is.EqualTo((before, behind)));
    }

    [Test]
    public void Sequence_numbers_missing_from_all_store_logs_are_a_gap() => Assert.That(StoreGaps.Of(TwoLogs()), Is.EqualTo([(3UL, 5UL)]));

    [TestCase(1UL, ulong.MaxValue)]
    [TestCase(2UL, 7UL)]
    public void The_maximum_applied_index_is_handled_like_any_other(ulong sequence, ulong behind) => Assert.That(
        StoreOrder.Of(Sketch.Node("n1").WithStore(Sketch.Applied(ulong.MaxValue), Sketch.Applied(ulong.MaxValue), Sketch.Applied(7)).Image("final")).AppliedAfter(sequence),
        Is.EqualTo(behind));

    private static DiskImage TwoLogs() => Sketch.Node("n1")
        .WithFile("data/n1/fsm.db/000005.log", Sketch.StoreLog(5, 5, Sketch.Applied(30)))
        .WithFile("data/n1/fsm.db/000006.log", new ForgedPebbleLog(6).Batch(6).ToArray())
        .WithFile("elsewhere/000007.log", Sketch.StoreLog(7, 50, Sketch.Applied(40)))
        .WithStore(Sketch.Applied(10), Sketch.Applied(20))
        .Image("final");
}
