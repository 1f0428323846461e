using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Accounts;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>What the real node does differently from the reference node, and rightly so.</summary>
internal sealed class RealNodeHabitsTests
{
    [TestCase("wal/0000000000000000-0000000000000000.wal.broken", Place.RaftLog)]
    [TestCase("wal/copy.wal.broken", Place.Other)]
    public void The_copy_of_a_repaired_segment_is_a_log(string path, Place place) => Assert.That(Places.Of(path), Is.EqualTo(place));

    [TestCase("", false)]
    [TestCase("\0\0\0\0\0", false)]
    [TestCase("other", true)]
    public void The_engine_marker_may_lose_its_content(string content, bool isDamaged) =>
        Assert.That(SmallFiles.IsDamaged(RawBytes.FileOf(RawBytes.Utf8(content), "raft-engine")), Is.EqualTo(isDamaged));

    [Test]
    public void A_store_may_be_behind_by_clock_leases_but_not_by_writes([Values] bool areLeases)
    {
        var log = Enumerable.Range(2, 120)
            .Select(index => areLeases ? Sketch.Entry((ulong)index, [2, .. new byte[8]]) : Sketch.Put((ulong)index, "k", [1]));
        var node = Sketch.Node("n1", [.. log]).CommittedTo(121).WithStore(Sketch.Applied(2)).WithFile("data/n1/raft-engine", []);

        var found = new EnvelopeChecker().Check(Sketch.Run(node), CancellationToken.None).Findings.Said();

        Assert.That(found.Any(message => message.Contains("writes after index 2", StringComparison.Ordinal)), Is.EqualTo(!areLeases));
    }

    [TestCase(16, false)]
    [TestCase(8, true)]
    [TestCase(17, true)]
    public void Lock_rows_may_differ_in_their_expiry_only(int changed, bool isFound)
    {
        var body = RawBytes.Filled(30);
        var run = Sketch.Run(
            Sketch.Node("n1").WithSnapshot(50, Sealer.Clear("!txn|lock|k", 7, body)),
            Sketch.Node("n2").WithSnapshot(50, Sealer.Clear("!txn|lock|k", 7, RawBytes.Changed(body, changed, 1))));

        Assert.That(Kinds(new ReplicaChecker(), run).Contains("replica-differs"), Is.EqualTo(isFound));
    }

    /// <summary>
    /// Log 2 was flushed and is kept for reuse, log 3 was deleted, and log 5 holds the content of log 2 under a new
    /// name.
    /// </summary>
    [TestCase(4, 0)]
    [TestCase(2, 1)]
    public void Only_live_Pebble_logs_must_follow_each_other(byte firstLive, int gaps)
    {
        var node = Sketch.Node("n1")
            .WithFile("fsm.db/marker.manifest.000001.MANIFEST-000001", [])
            .WithFile("fsm.db/MANIFEST-000001", ForgedBlocks.Chunk(1, [2, firstLive, 104]))
            .WithFile("fsm.db/000002.log", Sketch.StoreLog(2, 10, Sketch.Applied(2)))
            .WithFile("fsm.db/000004.log", Sketch.StoreLog(4, 20, Sketch.Applied(4)))
            .WithFile("fsm.db/000005.log", Sketch.StoreLog(1, 5, Sketch.Applied(1)))
            .WithFile("fsm.db/000006.log", Sketch.StoreLog(6, 21, Sketch.Applied(6)));

        Assert.That(StoreGaps.Of(node.Image("final")).Count(), Is.EqualTo(gaps));
    }

    [TestCase(50UL, false)]
    [TestCase(150UL, true)]
    public void A_node_must_have_a_sidecar_once_its_disk_has_passed_the_bootstrap(ulong reached, bool isFound)
    {
        byte[] bootstrap = [4, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2, 0, 0, 0, 0, 0, 0, 0, 1, .. ForgedCluster.Registration(1, 7, 0)[2..]];
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Entry(90, bootstrap)), Sketch.Node("n2").CommittedTo(reached).WithoutSidecar());

        Assert.That(
            Kinds(new SidecarChecker(), run with { PhasesReached = [Phase.Bootstrapped] }).Contains("sidecar-missing"),
            Is.EqualTo(isFound));
    }

    [TestCase(3, "registry-late")]
    [TestCase(20, "registry-missing")]
    public void A_report_of_the_leader_does_not_prove_that_a_restarted_node_had_time_to_register(int captured, string kind)
    {
        var cluster = new ForgedCluster();
        cluster["n2"].Epoch = 2;
        RunEvent At(int second, string what, string name) => new(second * 1_000_000_000L, what, name, ["n1", "n2", "n3"], null);
        var run = cluster.Run() with
        {
            Timeline =
            [
                At(1, RunEventKind.Healed, ""),
                At(2, RunEventKind.Note, RunNote.WritersRegistered),
                At(captured, RunEventKind.Capture, "final")
            ],
        };

        Assert.That(Kinds(new RegistryChecker(), run).Distinct(), Is.EqualTo([kind]));
    }

    [Test]
    public void A_retired_key_may_be_gone_from_every_state_that_is_left([Values("timeline", "log", "nothing")] string evidence)
    {
        ForgedEntry[] log = [Sketch.Register(20, 9, "n1", 1), Sketch.Entry(21, evidence == "log" ? [5, 1, 3] : [2])];
        var run = Sketch.Run(Sketch.Node("n1", log).WithSnapshot(150, Sketch.Writer(1, "n1")));
        run = run with
        {
            Timeline = evidence == "timeline" ? [new RunEvent(1, RunEventKind.RolloutBegin, "retire-storage-key", [], null)] : []
        };

        Assert.That(Kinds(new RegistryChecker(), run).Contains("registry-lost"), Is.EqualTo(evidence == "nothing"));
    }

    [TestCase(RunEventKind.NodeStart, StartReason.Newcomer, false)]
    [TestCase(RunEventKind.NodeStart, StartReason.Restart, true)]
    public void Only_a_node_that_was_wiped_may_be_in_a_lower_epoch_than_at_an_earlier_capture(string kind, string name, bool isFound)
    {
        var before = Sketch.Node("n1");
        before.Epoch = 2;
        var run = Sketch.RunOf(before.Image("early"), Sketch.Node("n1").Image("final")) with
        {
            Timeline = [new RunEvent(1, kind, name, ["n1"], null), new RunEvent(2, RunEventKind.Healed, "", ["n1"], null)],
        };

        Assert.That(Kinds(new SidecarChecker(), run).Contains("sidecar-fell"), Is.EqualTo(isFound));
    }

    [Test]
    public void A_writer_that_a_Pebble_store_lacks_is_found()
    {
        var node = Sketch.Node("n1", Sketch.Register(20, 1, "n1", 1), Sketch.Register(21, 1, "n2", 1))
            .WithStore(Sketch.Writer(1, "n1"), Sketch.Applied(30));

        Assert.That(Kinds(new RegistryChecker(), Sketch.Run(node)), Is.EqualTo(["registry-lost"]));
    }

    /// <summary>
    /// The real log from the raft rotation (index 477) on, with the first entries above it sealed under the key before
    /// it.
    /// </summary>
    [TestCase(2, false)]
    [TestCase(8, true)]
    public void A_raft_rotation_without_effect_is_a_violation_without_any_list_of_values(int entries, bool isFound)
    {
        var disk = new SpoiledDisk(Captured.Image("raft-rotation"), RealNode.Kek);
        using var ring = new DiskKeys(TestRun.Of([disk.Image], [], kek: RealNode.Kek));
        disk.Entries(entry =>
        {
            if (entry.Index <= 477 || entry.Index > 477 + (ulong)entries || !OpenedEntries.TryPlain(entry, ring, out var plain))
                return entry.Data.ToArray();
            _ = RaftPayload.TryParse(entry.Data, out var payload);
            return Sealer.Proposal(
                payload.Id,
                Sealer.RaftEnvelope(disk.Keys[2], 2, new Envelope(payload.Body).NonceBytes.ToArray(), plain));
        });

        var result = new EnvelopeChecker()
            .Check(TestRun.Of([disk.Image], [], [], RealNode.Kek), CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(isFound ? Verdict.Invalid : Verdict.Valid));
        Assert.That(result.Findings.Select(found => found.Kind), Has.All.EqualTo("rotation-without-effect"));
    }

    private static List<string> Kinds(IChecker checker, RunRecord run) =>
        [.. checker.Check(run, CancellationToken.None).Findings.Select(found => found.Kind)];
}
