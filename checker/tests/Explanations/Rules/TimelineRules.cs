using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations.Writes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>The rules whose proof includes the timeline, a node's output or its files.</summary>
internal static class TimelineRules
{
    private const string Refusal = "the registry lacks this writer", Object = "bucket\0\u0001--------o1\0\u0001";

    private static readonly IssueTrigger Frozen =
        new(TriggerEvent.Fault) { Does = FaultEffect.Freezes, Role = NodeRole.Leader, Seconds = 2 };

    public static Rule[] All =>
    [
        Row("paused-leader", new StaleReadsExplanation { When = Frozen }, proof => ReadStale(proof ? "pause" : "kill")),
        Row("stalled-leader", new StaleReadsExplanation { When = Frozen, ResumesWithin = 1 },
            proof => ReadStale(proof ? "stall-disk" : "disk-full")),
        Row("stale-follower", new StaleReadsExplanation { Age = 2, Through = NodeRole.Follower, Commands = ["get"] },
            proof =>
            ReadStale("idle", proof ? "n1"
                : "n2") with { RequestOf = call => ClientRequest.Of(call) with { Commands = ["get"] } }),
        Row("findings",
            new FindingsExplanation
            {
                Signature = ["nonce-reused"],
                When = new(TriggerEvent.Start) { Error = "behind" },
            },
            proof => new RunSketch().Refuse(5, "n1", proof ? "behind" : "ahead").Event(9, RunEventKind.Capture, "final")
                .Run,
            new Reporting(new Finding("nonce-reused", "") { Node = "n1", Capture = "final" })),
        Row("failures",
            new FailuresExplanation("barrier")
            {
                StopsWrites = true,
                When = new(TriggerEvent.Fault) { Does = FaultEffect.CallsAdmin, Seconds = 20 },
            },
            proof => new RunSketch().Fault(1, 2, proof ? "admin-cut-short" : "idle", "n1").Elect(2.5, "n1")
                .Calls(4, 10, "n3", "write", "barrier is shut").Calls(10, 16, "n3", "write", "ceiling expired").Run,
            new PersistentErrorChecker()),
        Row("lawful-error", new LawfulErrorExplanation("no primary", ErrorMeaning.Answer),
            proof => new RunSketch().Calls(4, 5, "n3", "write", proof ? "no primary" : "no disk").Run,
            new PersistentErrorChecker()),
        Row("panic",
            new NodeDownExplanation
            {
                PanicIn = ["adapter.pop"],
                When = new(TriggerEvent.Request) { Name = ["write"], Seconds = 5 },
            },
            proof => new RunSketch().Calls(4, 5, "n1", "write").Exit(
                6, "n1", "panic: runtime error: slice bounds out of range", "", "goroutine 7 [running]:",
                $"github.com/bootjp/elastickv/adapter.{(proof ? "pop" : "popMax")}(0x1)",
                "\t/src/adapter/redis.go:31 +0x1d").Run,
            new RefusalChecker()),
        Stop(StopProof.KeyEntryReplayed, proof => Captured.Image(proof ? "restart-after-bootstrap" : "phase1")),
        Stop(StopProof.NoRegistryRow,
            proof => Captured.Image(proof ? "restart-after-rotation" : "restart-after-bootstrap")),
        Stop(StopProof.ConflictingKeys, proof => Captured.Image(proof ? "double-bootstrap" : "restart-after-rotation")),
        Stop(StopProof.SidecarBehindSnapshot, proof => Captured.Image(proof ? "rotated" : "restart-after-rotation")),
        Stop(StopProof.EmptyLog, proof => WithLog(proof ? new ForgedWal() : new ForgedWal().Entry(1, 2, []))),
        Stop(StopProof.SnapshotAboveCommit, proof => WithLog(new ForgedWal().Entry(1, 2, []).Entry(1, 3, [])
            .Append((ulong)WalRecordType.HardState, [.. ForgedWal.Field(1, 1), .. ForgedWal.Field(3, proof ? 2UL : 3)])
            .Append((ulong)WalRecordType.Snapshot, [.. ForgedWal.Field(1, 3), .. ForgedWal.Field(2, 1)]))),
        Stop(StopProof.StoreMovedAside, proof => new Disk("n1").With("data/n1/fsm.db-restore-backup-1/LOCK", [])
            .With(proof ? "data/n1/other" : "data/n1/fsm.db/LOCK", []).Image),
        Row("NoEntryAfterSnapshot",
            new NodeDownExplanation { Error = "tocommit", Proof = StopProof.NoEntryAfterSnapshot },
            proof => new RunSketch()
                .Event(5, RunEventKind.Note, RunNote.SnapshotInstalled, "n1", new SnapshotInstalled(150, 120))
                .Exit(10, "n1", $"panic: tocommit({(proof ? 150 : 151)}) is out of range [lastIndex(120)].").Run,
            new RefusalChecker()),
        Row("FailedWrite", new NodeDownExplanation { Error = "engine stopped", Proof = StopProof.FailedWrite },
            FailWrite, new RefusalChecker()),
        Row("missing-keys", new MissingKeysExplanation(new(TriggerEvent.Start) { Name = [StartReason.WipedSidecar] }),
            proof => new RunSketch().Elect(1, "n1").Step(2, proof ? "enable-storage-envelope" : "bootstrap")
                .Start(5, "n2", StartReason.WipedSidecar).Event(9, RunEventKind.Capture, "final").Run,
            new Reporting(new Finding("canary-leak",
                "") { Node = "n2", File = "data/n2/fsm.db/5.sst", Capture = "final" })),
        Row("replayed-bootstrap", new ReplayedBootstrapExplanation { Refusal = ["node-down: the epoch is registered"] },
            ReplayBootstrap,
            new RefusalChecker(),
            new Reporting(new Finding("epoch-behind",
                "") { Node = "n1", Time = RunSketch.At(8), Key = "keys.1.local_epoch" })),
        Row("skipped-entries", new SkippedEntriesExplanation(), proof => SkipEntry(1, proof ? 2 : 3),
            new ReplicaChecker()),
        Row("new-routes", new SkippedEntriesExplanation { NewRoutes = new(TriggerEvent.NewRoutes) },
            proof => SkipEntry(proof ? 2UL : 1, 3), new ReplicaChecker()),
        Row("orphaned-locks",
            new OrphanedLocksExplanation(new(TriggerEvent.Elected) { Name = ["group-*"], AnyNode = true }),
            proof => Fail("EVAL", "txn locked", new LoggedRun().Entry(1, 1, TestRows.Text(proof ? "o1" : "o2", "5"))
                .As(RequestPhase.Prepare)),
            new AvailabilityChecker(ClientRequest.Of)),
        Row("destroyed-objects", new DestroyedObjectsExplanation(),
            proof => Fail("GetObject", "The response ended prematurely.", new LoggedRun()
                .Entry(1, 2, $"!s3|blob|{Object}u1=CNRYa")
                .Entry(2, 3, $"!s3|obj|head|{Object}=\"upload_id\":\"u{(proof ? 1 : 2)}\"")
                .Entry(3, 4, $"!s3|blob|{Object}u1").Fails("write o1 CNRYa", "no answer: timeout")),
            new PersistentErrorChecker()),
    ];

    private static Rule Row(
        string name, IssueExplanation entry, Func<bool, RunRecord> create, params IChecker[] checkers) =>
        new(name, entry, create, [new Registers(), .. checkers]);

    private static Rule Stop(StopProof proof, Func<bool, DiskImage> capture) => Row(
        $"{proof}",
        new NodeDownExplanation
        {
            Signature = [$"node-down: {Refusal}"],
            Proof = proof,
            When = new(TriggerEvent.Start) { Seconds = 5 },
        },
        hasProof => new RunSketch().Refuse(10, "n1", Refusal).Event(11, RunEventKind.Capture, "stop", "n1").Run with
        {
            Disks = [capture(hasProof) with { Label = "stop" }],
        },
        new RefusalChecker());

    private static DiskImage WithLog(ForgedWal wal) =>
        new Disk("n1").With("data/n1/wal/0000000000000000-0000000000000000.wal", wal.ToArray()).Image;

    private static RunRecord ReadStale(string fault, string node = "n1")
    {
        var sketch = new RunSketch().Elect(1, "n1").Fault(10, 14, fault, "n1").Elect(12, "n2");
        sketch.Call(4, "n1", "write", "o1", value: "2");
        sketch.Call(13, "n2", "write", "o1", value: "3");
        sketch.Call(14.5, node, "read", "o1", value: "2");
        return sketch.Run;
    }

    private static RunRecord FailWrite(bool hasProof)
    {
        var error = $"open /n1/{(hasProof ? "fsm-snap" : "fsm.db")}/1.tmp: operation not permitted";
        var began = new FaultBegan("f1") { Actions = FaultActions.FailsWrites, FailingPlace = Place.Snapshots };
        return new RunSketch().Event(10, RunEventKind.FaultBegin, "broken", "n1", began)
            .Event(15, RunEventKind.FaultEnd, "broken", "n1", new FaultEnded("f1", null))
            .Log("n1", "2026/01/01 00:00:00 ready", $"2026/01/01 00:00:12 shutting down due to error err=\"{error}\"")
            .Exit(40, "n1", $"failed to serve: engine stopped: {error}").Run;
    }

    private static RunRecord ReplayBootstrap(bool hasProof)
    {
        byte[] bootstrap = [4, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 2, .. new byte[8]];
        var lines = $"""
            2026/01/01 00:00:00 ready
            2026/01/01 00:00:05 INFO: newRaft 1 [term: 2, commit: 9, applied: {(hasProof ? 9 : 10)}, lastindex: 10]
            2026/01/01 00:00:10 INFO: newRaft 1 [term: 2, commit: 10, applied: 10, lastindex: 10]
            """;
        var node = Sketch.Node("n1", Sketch.Entry(10, bootstrap)).WithFile("node.log", Encoding.UTF8.GetBytes(lines));
        var kept =
            new EpochsKept(
                ImmutableSortedDictionary<uint, ushort>.Empty.Add(1, 0), ImmutableSortedDictionary<uint, uint>.Empty);
        var sketch = new RunSketch().Step(2, "bootstrap", storageKey: 1)
            .Event(8, RunEventKind.Note, EpochsKept.Note, "n1", kept)
            .Refuse(11, "n1", "the epoch is registered").Step(12, "rotate-storage", storageKey: 3);
        return Sketch.Run(node) with { Nodes = ["n1"], Timeline = sketch.Run.Timeline };
    }

    /// <summary>n2 lacks the row of entry 3, and started with that entry committed.</summary>
    private static RunRecord SkipEntry(ulong routes, int applied)
    {
        ForgedEntry[] log = [Put(2), Put(3), Put(4)];
        var line = $"INFO: newRaft 1 [term: 2, commit: 3, applied: {applied}, lastindex: 3]";
        var behind = Node("n2", 2, 4).WithFile("node.log", Encoding.UTF8.GetBytes(line));
        return Sketch.Run(Node("n1", 2, 3, 4), behind) with { Nodes = ["n1", "n2"] };

        ForgedEntry Put(byte index) => Sketch.Entry(index,
        [
            0, .. ForgedWal.Field(3, Sketch.Version(index)), .. ForgedWal.Field(6, index == 2 ? 1 : routes),
            .. ForgedWal.Field(
                4, [.. ForgedWal.Field(2, Encoding.UTF8.GetBytes($"w{index}")), .. ForgedWal.Field(3, [index])]),
        ]);

        ForgedNode Node(string name, params byte[] rows) => Sketch.Node(name, log).CommittedTo(4)
            .WithStore([.. rows.Select(at => Sealer.Clear($"w{at}", Sketch.Version(at), [at])), Sketch.Applied(4)]);
    }

    /// <summary>After an election, reads of the key o1 fail for half a minute.</summary>
    private static RunRecord Fail(string command, string error, LoggedRun logged)
    {
        logged.Timeline.Add(RunEvent.Of(1, RaftObserved.Kind, GroupLeaderSeen.Name, ["n1"], new GroupLeaderSeen(2)));
        for (var read = 0; read < 60; read++)
            logged.Fails("read o1 nil", error);
        var run = logged.ToRecord();
        return RunEdits.KeepLog(run, run with
        {
            History =
                new([.. run.History.Select(one => one with { Time = one.Time * 250, Process = (int)one.Index / 2 })]),
            RequestOf = call =>
                ClientRequest.Of(call) with { Commands = [call.Function == "read" ? command : "PutObject"] },
        });
    }

    /// <summary>Most of these runs have no reply that could be checked, which is no doubt here.</summary>
    private sealed class Registers : IChecker
    {
        public string Name => "linearizable";

        public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
            run.History.Any(one => one is { Type: OperationType.Ok, Function: FunctionName.Read })
                ? new LinearizabilityChecker().Check(run, cancellationToken)
                : new(Name, Verdict.Valid, [], ImmutableSortedDictionary<string, long>.Empty);
    }
}
