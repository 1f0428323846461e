using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

/// <summary>The disks are those of real nodes: three after a known stop, and the healthy <c>phase1</c>.</summary>
internal sealed class KnownStopTests
{
    private const string Error = "the registry lacks this writer";

    private static readonly NodeDownExplanation Stop = new()
    {
        Signature = [$"node-down: {Error}"],
        When = new IssueTrigger(TriggerEvent.Start) { Seconds = 5 },
    };

    [TestCase(0, ExpectedResult = "new")]
    [TestCase(4, ExpectedResult = "new")]
    [TestCase(9, ExpectedResult = "known")]
    public string An_exit_counts_from_when_the_process_ended(int secondsAgo) => new RunSketch().Start(10, "n1")
        .Event(20, RunEventKind.NodeExit, ExitReason.Itself, "n1", new NodeExited(1, Error) { SecondsAgo = secondsAgo })
        .Start(21, "n1").Explain(Stop).Labels();

    /// <summary>The history has no such request, and the log's last timestamp is long before the panic.</summary>
    [TestCase("adapter.(*RedisServer).scan", ExpectedResult = "known")]
    [TestCase("adapter.(*GRPCServer).RawScanAt.func1", ExpectedResult = "known")]
    [TestCase("adapter.(*RedisServer).xread", ExpectedResult = "known new")]
    [TestCase("store.(*Table).Scan", ExpectedResult = "known new")]
    public string The_handler_in_a_stack_shows_the_request(string caller)
    {
        string[] panic =
        [
            "panic: runtime error: makeslice: cap out of range", "goroutine 7 [running]:",
            .. new[] { "kv.f", "kv.g", "kv.h", caller }.Select(name => $"github.com/bootjp/elastickv/{name}(0x1)"),
            "\t/src/adapter/redis.go:31 +0x1d",
        ];
        var sketch = new RunSketch().Log("n1", ["2026/01/01 00:00:00 ready", .. panic]).Exit(10, "n1", panic)
            .Start(11, "n1").Calls(30, 31, "n1", "write", "corrupt by another bug");
        var when = new IssueTrigger(TriggerEvent.Request) { Name = ["SCAN", "RawScan*"], Seconds = 5 };

        return sketch.Explain(Stop with { PanicIn = ["kv.f"], When = when }, new FailuresExplanation("another bug"))
            .Labels();
    }

    [TestCase(StopProof.KeyEntryReplayed, "restart-after-bootstrap", "known")]
    [TestCase(StopProof.KeyEntryReplayed, "phase1", "new")]
    [TestCase(StopProof.NoRegistryRow, "restart-after-rotation", "known")]
    [TestCase(StopProof.NoRegistryRow, "restart-after-bootstrap", "new")]
    [TestCase(StopProof.ConflictingKeys, "double-bootstrap", "known")]
    [TestCase(StopProof.ConflictingKeys, "restart-after-rotation", "new")]
    public void A_stop_is_known_only_if_the_disk_shows_its_reason(StopProof proof, string capture, string labels) =>
        Assert.That(Check(proof, Captured.Image(capture)), Is.EqualTo(labels));

    [Test]
    public void A_lasting_stop_is_new_if_the_node_then_starts_without_a_repair(
        [Values(StopProof.KeyEntryReplayed, StopProof.NoRegistryRow)]
        StopProof proof) =>
        Assert.That(Refused().Start(11, "n1").Explain(Stop with { Proof = proof }).Labels(), Is.EqualTo("new"));

    [Test]
    public void A_stop_without_a_capture_is_not_tested() => Assert.That(
        Refused().Explain(Stop with { Proof = StopProof.NoRegistryRow })
            .Remaining[^1].NotTested.Select(item => item.Name),
        Is.EqualTo(["the stop of n1"]));

    [TestCase("node-down: panic: index out of range in kv.f", ExpectedResult = true)]
    [TestCase("node-down: panic: index out of range in rawkv.f", ExpectedResult = false)]
    [TestCase("node-down: data race in kv.f", ExpectedResult = false)]
    public bool A_listed_function_matches_only_its_own_panics(string signature) =>
        new NodeDownExplanation { PanicIn = ["kv.e", "kv.f"] }.Lists(signature);

    [TestCase(StartReason.Restart, "n1", "known")]
    [TestCase(StartReason.Restart, "n2", "known new")]
    [TestCase(StartReason.Newcomer, "n2", "known")]
    public void A_start_refutes_a_stop_only_if_the_node_then_ran_on_the_same_files(
        string reason, string next, string labels) =>
        Assert.That(
            Refused().Start(11, "n1", reason).Refuse(40, next, Error).Explain(Stop with { Proof = StopProof.EmptyLog })
                .Labels(),
            Is.EqualTo(labels));

    [TestCase(12, "known")]
    [TestCase(20, "new")]
    public void A_late_exit_needs_a_log_line_within_the_trigger(int second, string labels)
    {
        var error = "open /n1/fsm-snap/1.tmp: operation not permitted";
        var began = new FaultBegan("f1") { Actions = FaultActions.FailsWrites, FailingPlace = Place.Snapshots };
        var sketch = new RunSketch().Event(10, RunEventKind.FaultBegin, "broken", "n1", began)
            .Event(15, RunEventKind.FaultEnd, "broken", "n1", new FaultEnded("f1", null))
            .Log("n1", "2026/01/01 00:00:00 ready",
                $"2026/01/01 00:00:{second} shutting down due to error err=\"{error}\"")
            .Exit(40, "n1", $"failed to serve: engine stopped: {error}");
        var late = new NodeDownExplanation
        {
            Error = "engine stopped",
            When = new IssueTrigger(TriggerEvent.Fault) { Seconds = 1 },
        };

        Assert.That(sketch.Explain(late).Labels(), Is.EqualTo(labels));
    }

    [TestCase("n1", 20, "known")]
    [TestCase(null, 20, "known")]
    [TestCase("n2", 20, "new")]
    [TestCase("n1", 5, "new")]
    [TestCase("n1", 9, "known")]
    public void A_failed_workaround_exposes_its_nodes_until_it_succeeds_for_them(
        string? node, int success, string labels)
    {
        var used = new WorkaroundUsed("wait", "K-1");
        var sketch = Refused().Fault(8, 10, "kill", "n1")
            .Event(2, WorkaroundUsed.Kind, "wait", node, used with { Failure = "timed out" })
            .Event(success, WorkaroundUsed.Kind, "wait", data: used);

        var verdict = Explaining.Explain(sketch.Run, new ExplainedIssue("K-1", "K-1", [Stop]) { IsAvoided = true });

        Assert.That(verdict.Labels(), Is.EqualTo(labels));
    }

    [TestCase("this writer is missing from the registry", 1)]
    [TestCase("the log is corrupt", 0)]
    public void A_reworded_error_is_new_and_names_its_near_match(string error, int hints)
    {
        var verdict = new RunSketch().Refuse(10, "n1", error).Explain(Stop);

        Assert.That(verdict.Labels(), Is.EqualTo("new"));
        Assert.That(verdict.Issues.SelectMany(issue => issue.Declined), Has.Exactly(hints).Contains(Error));
    }

    private static RunSketch Refused() => new RunSketch().Refuse(10, "n1", Error);

    private static string Check(StopProof proof, DiskImage disk)
    {
        var run = Refused().Event(11, RunEventKind.Capture, disk.Label, "n1").Run with { Disks = [disk] };
        var verdict = Explaining.Explain(run, new ExplainedIssue("K-1", "K-1", [Stop with { Proof = proof }]));
        return verdict.Remaining.Any(result => result is { Checker: "excused", Verdict: Verdict.Unknown })
            ? "unproven"
            : verdict.Labels();
    }
}
