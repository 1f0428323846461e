using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Runs;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Harness.Tests.Runs;

internal class StoreWatchTests
{
    [TestCase(4096L, null, true)]
    [TestCase(3L << 20, null, false)]
    [TestCase(3L << 20, "fallocate wal/0.tmp: no space left on device", true)]
    [TestCase(50L << 30, "fallocate wal/0.tmp: no space left on device", false)]
    public void A_full_store_is_recorded_once_and_stops_the_run(long free, string? lastLine, bool isFull)
    {
        var events = new EventList();
        var stops = 0;
        using var reserve = new MemoryStream();
        using var watch = new StoreWatch(() => free, reserve, events.Timeline, () => stops++);
        events.Timeline.RecordData(RunEventKind.NodeExit, ExitReason.Itself, ["n1"], new NodeExited(1, lastLine));

        Assert.That((watch.Check(), watch.Check()), Is.EqualTo((isFull, isFull)));

        Assert.That(events.All.Count(happened => happened.Data == new StoreFull(free)), Is.EqualTo(isFull ? 1 : 0));
        Assert.That((stops, reserve.CanWrite), Is.EqualTo((isFull ? 1 : 0, !isFull)));
    }

    [Test]
    public void The_reserve_leaves_no_file()
    {
        using var folder = new TestFolder();
        var run = Directory.CreateDirectory(folder.At("run")).FullName;

        using var watch = StoreWatch.Create(run, new EventList().Timeline, () => { });

        Assert.That(watch.Check(), Is.False);
        Assert.That(Directory.GetFileSystemEntries(run), Is.Empty);
    }
}
