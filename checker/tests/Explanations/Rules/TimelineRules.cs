using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Linearizability;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Rules;

/// <summary>The rules whose proof includes the timeline, a node's output or its files.</summary>
internal static class TimelineRules
{
    private const string Refusal = "the registry lacks this writer";

    public static Rule[] All =>
    [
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
                When = new(TriggerEvent.Fault) { Name = ["admin-*"], Seconds = 20 },
            },
            proof => new RunSketch().Fault(1, 2, proof ? "admin-cut-short" : "idle", "n1").Elect(2.5, "n1")
                .Calls(4, 10, "n3", "write", "barrier is shut").Calls(10, 16, "n3", "write", "ceiling expired").Run,
            new PersistentErrorChecker()),
        Row("lawful-error", new LawfulErrorExplanation("no primary", ErrorMeaning.Answer),
            proof => new RunSketch().Calls(4, 10, "n3", "read", proof ? "no primary" : "no disk").Run,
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
        Stop(StopProof.EmptyLog, proof => WithLog(proof ? new ForgedWal() : new ForgedWal().Entry(1, 2, []))),
        Stop(StopProof.StoreMovedAside, proof => new Disk("n1").With("data/n1/fsm.db-restore-backup-1/LOCK", [])
            .With(proof ? "data/n1/other" : "data/n1/fsm.db/LOCK", []).Image),
        Row("StartsAgain", new NodeDownExplanation { Error = "stopped", Proof = StopProof.StartsAgain },
            proof => new RunSketch().Exit(10, "n1", "engine stopped").Start(12, proof ? "n1" : "n2").Run,
            new RefusalChecker()),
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
