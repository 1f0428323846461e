using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>n2 starts without its sidecar at 10 s, may lead from 20 s on, and is repaired at 40 s.</summary>
internal sealed class NodeWithoutKeysTests
{
    private const string Store = "fsm.db/5.sst", Log = "wal/0000000000000000-0000000000000000.wal";

    private static readonly Finding[] Findings =
    [
        OnDisk("canary-leak", Store), OnDisk("canary-leak", Log), OnDisk("rotated-key-used", Store),
        OnDisk("rotated-key-used", Log), OnDisk("snapshot-header", Store), OnDisk("registry-missing", Store),
        OnDisk("registry-lost", Store), OnDisk("replica-differs", Store), OnDisk("log-not-applied", Store),
        OnDisk("lost-version", Store), OnDisk("sidecar-behind", "keys.json"), OnDisk("nonce-reused", Store),
        OnDisk("canary-leak", Store) with { Operations = [0], Message = "written before" },
        OnDisk("canary-leak", Store) with { Operations = [0, 4], Message = "written meanwhile" },
        OnDisk("canary-leak", Store) with { Operations = [4], Message = "written after" },
        new("stale-read", ""), new("unavailable", ""), new("keeps-failing", "") { Variant = "no cipher" },
        new("keeps-failing", "") { Variant = "no disk" }, new("died", "") { Variant = "unknown key" },
        new("died", "") { Variant = "no disk" },
    ];

    [Test]
    public void Each_missed_change_explains_only_what_follows_from_it(
        [Values("bootstrap", "enable-storage-envelope", "enable-raft-envelope")] string missed, [Values] bool leads)
    {
        var sketch = new RunSketch().Elect(1, "n1").Elect(20, leads ? "n2" : "n1")
            .Step(2, missed, missed == "bootstrap" ? 1 : null, raftKey: 2)
            .Fault(8, 10, "wipe-sidecar", "n2").Start(10, "n2", StartReason.WipedSidecar)
            .Fault(14, 16, "pause", "n3").Start(40, "n2", StartReason.RebuiltSidecar)
            .Event(30, RunEventKind.Note, RunNote.SnapshotInstalled, "n3", new SnapshotInstalled(50, 9));
        Array.ForEach([1, 20, 50], time => sketch.Call(time, "n1", "write", "k"));
        var evidence = new RunEvidence(sketch.Run, [], ClientRequest.Of);
        var node = NodeWithoutKeys.Find(evidence, "n2", new(["n2"], RunSketch.At(10), RunSketch.At(10)))!;

        var lines =
            from finding in Findings
            from name in sketch.Run.Nodes
            from time in new[] { 5, 10, 15, 25, 45 }
            let seen = finding with { Node = name, Time = RunSketch.At(time) }
            where finding.Kind == "died" ? node.ExplainsStop(seen) : node.Explains(seen)
            group $"{name}@{time}" by $"{evidence.SignatureOf(finding)} {finding.Message}".Trim() into places
            select $"{places.Key} => {string.Join(' ', places)}";

        VerifiedText.IsPart("rules", $"missed {missed}{(leads ? " and led" : "")}", string.Join('\n', lines));
    }

    [TestCase("unknown key_id", true, ExpectedResult = "known")]
    [TestCase("unknown key_id", false, ExpectedResult = "new")]
    [TestCase("no disk", true, ExpectedResult = "new")]
    public string Without_a_capture_only_its_own_error_shows_that_a_new_member_lacked_keys(string error, bool hasKeys) =>
        new RunSketch().Step(2, "bootstrap", hasKeys ? 1 : null).Start(5, "n2", StartReason.Newcomer)
            .Exit(6, "n2", error)
            .Explain(new MissingKeysExplanation(new(TriggerEvent.Start))).Labels();

    [TestCase("n2", 12, StartReason.Restart, ExpectedResult = true)]
    [TestCase("n3", 12, StartReason.Restart, ExpectedResult = false)]
    [TestCase("n2", 4, StartReason.Restart, ExpectedResult = false)]
    [TestCase("n2", 12, StartReason.Newcomer, ExpectedResult = false)]
    public bool A_snapshot_is_blamed_only_by_a_later_error_of_an_old_member(string node, int time, string start) =>
        FindAfterSnapshot(new RunSketch().Start(5, "n2", start).Exit(time, node, "unknown key_id").Run) is not null;

    [TestCase("n2", "node.log", ExpectedResult = true)]
    [TestCase("n3", "node.log", ExpectedResult = false)]
    [TestCase("n2", "encryption/keys.json", ExpectedResult = false)]
    public bool A_missing_sidecar_is_evidence_and_an_unreadable_one_is_not(string node, string file) =>
        FindAfterSnapshot(new RunSketch().Event(20, RunEventKind.Capture, "final").Run with
        {
            Disks = [new Disk(node).With(file, [1]).Image],
        }) is not null;

    [Test]
    public void Results_after_a_node_without_keys_became_leader_are_not_tested()
    {
        var sketch = new RunSketch().Step(2, "enable-raft-envelope").Start(5, "n2", StartReason.DroppedFlags)
            .Elect(6, "n2");
        sketch.Call(3, "n1", "write", "k", value: "1");
        sketch.Call(7, "n1", "read", "k");

        Assert.That(
            sketch.Explain(new MissingKeysExplanation(new(TriggerEvent.Start)))
                .NotTested.Select(gap => (gap.Issue, gap.Why)),
            Has.One.EqualTo(("K-1", "n2 served clients without its keys (K-1), so later results prove nothing")));
    }

    private static NodeWithoutKeys? FindAfterSnapshot(RunRecord run)
    {
        var events = new RunSketch().Step(2, "bootstrap", 1).Run.Timeline.AddRange(run.Timeline.Skip(3));
        var stops = new RefusalChecker().Check(run, CancellationToken.None).Findings;
        return NodeWithoutKeys.Find(
            (run with { Timeline = events }).ToEvidence([.. stops]), "n2",
            new(["n2"], RunSketch.At(9), RunSketch.At(10)));
    }

    [TestCase("became leader at term 3", ExpectedResult = true)]
    [TestCase("became follower at term 3", ExpectedResult = false)]
    public bool Where_polling_missed_that_it_led_its_log_shows_it(string line)
    {
        var sketch = new RunSketch().Elect(1, "n1").Step(2, "enable-raft-envelope", raftKey: 2)
            .Start(10, "n2", StartReason.WipedSidecar)
            .Log("n2", "2026/01/01 00:00:00 ready", $"2026/01/01 00:00:20 INFO: 8b37 {line}");
        var node = NodeWithoutKeys.Find(sketch.Run.ToEvidence(), "n2", new(["n2"], RunSketch.At(10), RunSketch.At(10)));

        return node!.ExplainsClientResult(new("stale-read", "") { Time = RunSketch.At(25) });
    }

    private static Finding OnDisk(string kind, string file) =>
        new(kind, "") { File = $"data/n/{file}", Capture = "final" };
}
