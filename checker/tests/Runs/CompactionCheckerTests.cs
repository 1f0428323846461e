using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class CompactionCheckerTests
{
    private static readonly CompactionChecker Checker = new(snapshotCount: 100, retained: 16);

    [TestCase(900UL, 0UL, Verdict.Valid)]
    [TestCase(901UL, 0UL, Verdict.Invalid)]
    [TestCase(5_000UL, 4_900UL, Verdict.Valid)]
    [TestCase(5_000UL, 300UL, Verdict.Invalid)]
    public void A_replica_must_have_a_recent_snapshot(ulong applied, ulong snapshot, Verdict verdict)
    {
        var observed = RunEvent.Of(1, RaftObserved.Kind, ReplicaObserved.Name, ["n1"], new ReplicaObserved(applied, applied, snapshot, 0));

        Assert.That(Checker.Check(new RunRecord { History = new History([]), Timeline = [observed] }, default).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(0, 2_000, Verdict.Invalid)]
    [TestCase(10, 2_000, Verdict.Invalid)]
    [TestCase(11, 2_000, Verdict.Valid)]
    [TestCase(0, 500, Verdict.Valid)]
    public void Only_a_few_segments_may_be_older_than_the_oldest_snapshot(int firstSegment, int oldestSnapshot, Verdict verdict)
    {
        var segments = Enumerable.Range(firstSegment, 22 - firstSegment).Select(number => $"data/n1/wal/{number:x16}-{number * 100:x16}.wal");
        var files = segments.Concat([$"data/n1/fsm-snap/{oldestSnapshot:x16}.fsm", $"data/n1/fsm-snap/{2_100:x16}.fsm"]);
        var image = new DiskImage("n1", CaptureLabel.Final, [.. files.Select(path => new DiskFile(path, 0, () => Stream.Null))]);

        Assert.That(Checker.Check(new RunRecord { History = new History([]), Disks = [image] }, default).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void The_segments_of_a_group_are_compared_with_its_own_snapshots()
    {
        var files = Enumerable.Range(0, 22).Select(number => $"group-1/wal/{number:x16}-{number * 100:x16}.wal")
            .Concat([$"group-1/fsm-snap/{2_000:x16}.fsm", $"group-2/fsm-snap/{1:x16}.fsm"])
            .Select(path => new DiskFile($"data/n1/{path}", 0, () => Stream.Null));
        var run = new RunRecord { History = new History([]), Disks = [new DiskImage("n1", CaptureLabel.Final, [.. files])] };

        Assert.That(Checker.Check(run, default).Findings.Select(finding => finding.File), Has.One.Items.And.All.Contains("group-1"));
    }

    [TestCase(1, 9, 1, ExpectedResult = "snapshots-kept")]
    [TestCase(1, 9, 7, ExpectedResult = "snapshots-kept")]
    [TestCase(7, 9, 1, ExpectedResult = "snapshots-kept")]
    [TestCase(4, 9, 4, ExpectedResult = null)]
    [TestCase(7, 30, 7, ExpectedResult = null)]
    public string? Neither_file_of_old_snapshots_may_pile_up(int firstData, int lastData, int firstValid)
    {
        var files = Enumerable.Range(firstData, lastData - firstData + 1).Select(index => $"fsm-snap/{index:x16}.fsm")
            .Concat(Enumerable.Range(firstValid, 10 - firstValid).Select(index => $"snap/{1:x16}-{index:x16}.snap"))
            .Select(path => new DiskFile($"data/n1/{path}", 0, () => Stream.Null));
        var run = new RunRecord { History = new History([]), Disks = [new("n1", CaptureLabel.Final, [.. files])] };

        return Checker.Check(run, default).Findings.SingleOrDefault()?.Kind;
    }
}
