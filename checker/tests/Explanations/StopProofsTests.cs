using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>n1 stops at 10 s. A proof holds, is refuted, or is null for lack of evidence.</summary>
internal sealed class StopProofsTests
{
    private const string Panic = "panic: tocommit(150) is out of range [lastIndex(120)].";

    /// <summary>From index 2 on, the log has key entries (k), writes (w) and clock leases (c).</summary>
    [TestCase("kw", 3UL, 3UL, ExpectedResult = false)]
    [TestCase("kw", 2UL, 3UL, ExpectedResult = true)]
    [TestCase("kw", 3UL, 2UL, ExpectedResult = true)]
    [TestCase("kc", 3UL, 3UL, ExpectedResult = true)]
    [TestCase("wk", 3UL, 3UL, ExpectedResult = true)]
    [TestCase("cc", 3UL, 3UL, ExpectedResult = false)]
    public bool? A_key_entry_is_replayed_unless_a_stored_write_follows_it(string log, ulong applied, ulong commit)
    {
        var entries = log.Select((kind, at) => kind switch
        {
            'k' => Sketch.Register((ulong)at + 2, 1, "n1", 1),
            'w' => Sketch.Put((ulong)at + 2, "a", [1]),
            _ => Sketch.Entry((ulong)at + 2, [2]),
        });
        var node = Sketch.Node("n1", [.. entries]).CommittedTo(commit).WithStore(Sketch.Applied(applied));
        return Check(StopProof.KeyEntryReplayed, new(), node.Image("stop"));
    }

    [Test]
    public void The_registry_is_read_from_the_store_and_not_from_a_snapshot([Values] bool isRegistered)
    {
        var row = Sketch.Writer(3, isRegistered ? "n1" : "n2");
        var cell = (byte[])[3, (byte)(12 + (2 * row.Key.Length)), (byte)(12 + (2 * row.Value.Length))];
        cell = [.. cell, .. row.Key, .. row.Value];
        var node = Sketch.Node("n1").WithSnapshot(9, Sketch.Writer(3, "n1"));

        Assert.That(Check(StopProof.NoRegistryRow, new(), node.Image("stop")), Is.Null);
        var database = ForgedDatabase.Of(ForgedDatabase.Page(10, [[(byte)cell.Length, .. cell]]));
        Assert.That(
            Check(StopProof.NoRegistryRow, new(), node.WithFile("data/n1/fsm.db/rows.db", database).Image("stop")),
            Is.EqualTo(!isRegistered));
    }

    [TestCase(StopProof.StoreMovedAside, "fsm.db-restore-backup-1", false, ExpectedResult = true)]
    [TestCase(StopProof.StoreMovedAside, "fsm.db-restore-backup-1", true, ExpectedResult = false)]
    [TestCase(StopProof.StoreMovedAside, "other", false, ExpectedResult = false)]
    [TestCase(StopProof.NoRegistryRow, "fsm.db-restore-backup-1", false, ExpectedResult = false)]
    public bool? A_store_that_was_moved_aside_proves_only_that(StopProof proof, string folder, bool recovers) => Check(
        proof, recovers ? new RunSketch().Start(12, "n1") : new(),
        Sketch.Node("n1").WithFile($"data/n1/{folder}/LOCK", []).Image("stop"));

    [TestCase(1, 1UL, ExpectedResult = false)]
    [TestCase(1, 5UL, ExpectedResult = null)]
    [TestCase(2, 5UL, ExpectedResult = true)]
    public bool? Only_a_whole_log_refutes_two_keys_with_one_id(byte material, ulong begin)
    {
        ForgedEntry[] log = [new(2, begin, []) { IsSnapshot = true }, Add(6, 3, 1), Add(7, 5, 1), Add(8, 3, material)];
        return Check(
            StopProof.ConflictingKeys, new(),
            Sketch.Node("n1", log).Image("stop"), Sketch.Node("n2", log).Image("stop"), new Disk("n3").Image);

        static ForgedEntry Add(ulong index, uint key, byte wrapped) =>
            Sketch.Entry(index, ForgedCluster.Rotation(1, key, 1, [wrapped], Sketch.Node("n1")));
    }

    [TestCase(RunEventKind.Note, "other", ExpectedResult = true)]
    [TestCase(RunEventKind.Tampered, "other", ExpectedResult = null)]
    [TestCase(RunEventKind.Note, RunNote.SidecarRebuilt, ExpectedResult = null)]
    [TestCase(RunEventKind.NodeStart, StartReason.SpoiltDisk, ExpectedResult = null)]
    public bool? A_capture_after_the_suite_changed_the_files_proves_nothing(string kind, string name) => Check(
        StopProof.EmptyLog, new RunSketch().Event(10.5, kind, name, "n1"),
        Sketch.Node("n2", Sketch.Empty(1, 1)).Image("stop"), Sketch.Node("n1").Image("stop"));

    [TestCase(21, ExpectedResult = true)]
    [TestCase(22, ExpectedResult = false)]
    public bool? A_node_has_not_recovered_if_it_stops_again_at_once(int second) => Check(
        StopProof.EmptyLog, new RunSketch().Start(12, "n1").Exit(second, "n1", "another error"),
        Sketch.Node("n1").Image("stop"));

    [Test]
    public void The_error_is_that_of_this_node_and_this_stop() => Assert.That(
        Stop(new RunSketch().Exit(5, "n1", "earlier").Start(6, "n1").Exit(10, "n2", "elsewhere")).Error,
        Is.EqualTo(Panic));

    [TestCase(5, 3, "disk failed", ExpectedResult = 5)]
    [TestCase(5, 8, "disk failed", ExpectedResult = 10)]
    [TestCase(5, 3, "link failed", ExpectedResult = 10)]
    [TestCase(15, 3, "disk failed", ExpectedResult = 10)]
    public long A_stop_is_dated_by_the_first_report_of_its_error_in_its_process(int second, int start, string error)
    {
        var run = new RunSketch().Start(start, "n1").Start(30, "n1").Log(
            "n1", "2026/01/01 00:00:00 ready",
            $"2026/01/01 00:00:{second:00} shutting down due to error err=\"{error}\"");
        var stop = new Finding("died", "") { Node = "n1", Time = RunSketch.At(10), Variant = "disk failed" };

        return new StoppedNode(run.Run.ToEvidence(), stop).FirstReport.Time!.Value / RunSketch.At(1);
    }

    private static bool? Check(StopProof proof, RunSketch sketch, params DiskImage[] disks) =>
        StopProofs.Check(proof, Stop(sketch, disks));

    private static StoppedNode Stop(RunSketch sketch, params DiskImage[] disks)
    {
        var run = sketch.Exit(10, "n1", Panic).Event(11, RunEventKind.Capture, "stop", "n1").Run;
        var stops = sketch.Check(new RefusalChecker()).Findings;
        return new StoppedNode(
            (run with { Disks = [.. disks, .. run.Disks] }).ToEvidence([.. stops]),
            stops.First(stop => stop.Node == "n1" && stop.Time == RunSketch.At(10)));
    }
}
