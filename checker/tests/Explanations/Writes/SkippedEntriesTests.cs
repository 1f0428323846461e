using System.Text;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

/// <summary>Two real disks. n2 started with the entries 15 to 211 unapplied, and lost their writes.</summary>
internal sealed class SkippedEntriesTests
{
    private const long Minute = 60_000_000_000;

    private static readonly Lazy<RunRecord> Disks = new(Read);

    [TestCase("n2", 14, 211, ExpectedResult = "known")]
    [TestCase("n2", 14, 100, ExpectedResult = "known new")]
    [TestCase("n2", 211, 211, ExpectedResult = "new")]
    [TestCase("n1", 14, 211, ExpectedResult = "new")]
    public string Only_the_backlog_of_the_restarted_node_is_explained(string node, int applied, int commit) =>
        Explain(Disks.Value, node, applied, commit);

    /// <summary>n3 has a copy of n2's disk, and no backlog of its own. Only polling has the time of its install.</summary>
    [TestCase("n2", 1, 211, ExpectedResult = "known")]
    [TestCase("n1", 1, 211, ExpectedResult = "known new")]
    [TestCase("n2", 2, 211, ExpectedResult = "known new")]
    [TestCase("n2", 1, 100, ExpectedResult = "known new")]
    [TestCase("n2", 1, null, ExpectedResult = "known new")]
    public string The_same_loss_on_another_node_is_new_unless_a_snapshot_brought_it(
        string leader, int group, int? snapshot)
    {
        var line = snapshot is null ? "" : $"INFO: 3 [commit: {snapshot}] restored snapshot [index: {snapshot}, term: 2]";
        return ExplainCopy(
            line,
            RunEvent.Of(Minute, RaftObserved.Kind, "", [leader], new GroupLeaderSeen(group)),
            RunEvent.Of(Minute, RaftObserved.Kind, "", ["n3"], new RaftObserved(RaftChange.SnapshotInstalled, 2)));
    }

    [TestCase("n2", "n1", ExpectedResult = "known new")]
    [TestCase("n1", "n2", ExpectedResult = "known")]
    public string Each_snapshot_brings_only_the_loss_that_its_own_index_covers(string first, string second) => ExplainCopy(
        """
        2026/01/01 00:00:00 ready
        raft2026/01/01 00:00:10 INFO: 3 [commit: 100] restored snapshot [index: 100, term: 2]
        raft2026/01/01 00:00:50 INFO: 3 [commit: 211] restored snapshot [index: 211, term: 3]
        """,
        new RunEvent(0, RunEventKind.NodeStart, StartReason.First, ["n3"], "ready"),
        RunEvent.Of(0, RaftObserved.Kind, "", [first], new GroupLeaderSeen(1)),
        RunEvent.Of(Minute / 2, RaftObserved.Kind, "", [second], new GroupLeaderSeen(1)));

    private static string ExplainCopy(string lines, params RunEvent[] timeline)
    {
        var log = new Disk("n3").With("node.log", Encoding.ASCII.GetBytes(lines));
        var copy = Disks.Value.Disks[1].Files.Aggregate(log, (disk, file) =>
            disk.With(file.Path.Replace("n2", "n3", StringComparison.Ordinal), Captured.Bytes(file), file.Mode));
        var run = Disks.Value with
        {
            Nodes = ["n1", "n2", "n3"],
            Disks = Disks.Value.Disks.Add(copy.Image),
            Timeline = [.. timeline, new RunEvent(Minute + 1, RunEventKind.Healed, "", [], "")],
        };

        return Explain(run, "n2", 14, 211);
    }

    private static string Explain(RunRecord run, string node, int applied, int commit)
    {
        var line =
            $"raft2026/01/01 00:00:00 INFO: newRaft 1 [term: 2, commit: {commit}, applied: {applied}, lastindex: 211]";
        var log = DiskFile.Of("node.log", Encoding.ASCII.GetBytes(line));
        run = run with
        {
            Disks = [.. run.Disks.Select(disk =>
                disk.Node == node ? disk with { Files = disk.Files.Add(log) } : disk)],
        };
        return Explaining.Explain(run, new("K-1", "K-1", [new SkippedEntriesExplanation()]), new ReplicaChecker())
            .Labels();
    }

    [Test]
    public void The_replay_agrees_with_the_intact_store()
    {
        var replay = LogReplay.Of(Disks.Value, CancellationToken.None);

        Assert.That(replay.Gaps, Is.Empty);
        Assert.That(replay.Requests.Select(one => replay.Groups[0].IsConfirmed(one, out _)).ToList(),
            Has.Count.GreaterThan(191).And.All.True);
    }

    [TestCase("/wal/", "Raft log")]
    [TestCase("/fsm.db/", "store")]
    public void The_replay_names_missing_evidence(string folder, string gap)
    {
        var disks = Disks.Value.Disks.Select(disk =>
            disk with { Files = disk.Files.RemoveAll(file => file.Path.Contains(folder, StringComparison.Ordinal)) });

        var replay = LogReplay.Of(Disks.Value with { Disks = [.. disks] }, CancellationToken.None);

        Assert.That(replay.Requests, Is.Empty);
        Assert.That(replay.Gaps, Has.One.Contains(gap));
    }

    private static RunRecord Read()
    {
        using var tar = new MemoryStream(RealNode.Read("captures/copies.tar.xz"));
        using var archive = TarImage.Read(tar);
        return new RunRecord { History = new History([]), Nodes = ["n1", "n2"], Disks = [Copy("n1"), Copy("n2")] };

        DiskImage Copy(string node) => archive.Image(node, CaptureLabel.Final, $"replay-loss/{node}").Files
            .Aggregate(new Disk(node), (disk, file) => disk.With(file.Path, Captured.Bytes(file), file.Mode))
            .Image;
    }
}
