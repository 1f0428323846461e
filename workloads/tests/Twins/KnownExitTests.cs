using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Twins;

/// <summary>How shipped rows end elastickv d9a031d. Cut lines are completed from its source.</summary>
[TestFixture]
internal sealed class KnownExitTests
{
    private const string Collision = "applier: writer-registry uint16 collision at dek_id=1 (existing full_node_id="
        + "0x8b37b07b558d4c0, incoming=0x8b37b07b559d4c0): encryption: FSM apply failed; halting apply";

    private static readonly DifferenceJudge Judge = new() { Known = KnownIssueFile.ReadShipped() };

    [TestCase("bootstrap: applier: kek-unwrap storage DEK: kek: wrapped DEK is 61 bytes, want 60", "U-56")]
    [TestCase("rotation: applier: kek-unwrap rotation DEK: kek: wrapped DEK is 61 bytes, want 60", "U-56")]
    [TestCase("rotation: applier: read sidecar for rotation: encryption: read sidecar \"/n1/keys.json\": "
        + "open /n1/keys.json: no such file or directory", "U-56")]
    [TestCase("bootstrap: applier: cluster already bootstrapped (Active.Storage=1, Active.Raft=2); cannot re-bootstrap "
        + "to (65535, 2) — use rotate-dek: encryption: FSM apply failed; halting apply", "U-56")]
    [TestCase("bootstrap: applier: cluster already bootstrapped with different wrapped DEK material at the same DEK "
        + "IDs — use rotate-dek: encryption: FSM apply failed; halting apply", "U-10")]
    [TestCase("rotation: applier: rotation DEK material: encryption: DEK material must not be reused across "
        + "identities or purposes", "U-38")]
    [TestCase($"bootstrap: applier: bootstrap batch registry insert at index 0 (dek_id=1): {Collision}", "U-56")]
    [TestCase($"rotation: applier: cutover proposer-registration insert: {Collision}", "U-56")]
    [TestCase($"rotation: applier: raft-cutover proposer-registration insert: {Collision}", "U-56")]
    [TestCase("rotation: applier: a new bug", null)]
    public void A_recorded_halt_is_listed(string error, string? issue) => Assert.That(
        Find(1, "2027/01/01 01:00:00 failed to serve: raft group 1 engine stopped: raftengine/etcd: FSM-requested "
            + $"apply halt: kv/fsm: apply {error}"),
        Is.EqualTo(issue));

    [TestCase("runtime error: makeslice: cap out of range", "adapter.(*luaScriptContext).cmdZPopMin", "U-97")]
    [TestCase("runtime error: makeslice: cap out of range", "adapter.(*luaScriptContext).cmdLPop", null)]
    [TestCase("runtime error: slice bounds out of range [:-1]", "adapter.(*luaScriptContext).cmdZPopMin", "U-97")]
    [TestCase("removed all voters", "internal/raftengine/etcd.(*Engine).applyConfChangeCommitted", "U-80")]
    public void A_recorded_panic_is_listed(string message, string function, string? issue) => Assert.That(
        Find(2, $"panic: {message}", "goroutine 9 [running]:", $"github.com/bootjp/elastickv/{function}(0x1)",
            "\t/src/file.go:1 +0x1"),
        Is.EqualTo(issue));

    [Test]
    public void A_refused_flag_is_known_by_the_line_before_the_help()
    {
        const string Reason = "invalid boolean value \",\" for -raftBootstrap: parse error";

        var error = NodeStops.ReadError(2, [Reason, "Usage of elastickv:", "  -tsoEnabled", "Issue"], "Issue");

        Assert.That(error.Signature, Does.Contain("raftBootstrap"));
    }

    [Test]
    public async Task An_exit_fails_after_all_if_its_bug_is_not_confirmed([Values] bool isConfirmed)
    {
        var judge = new DifferenceJudge { Known = Judge.Known };
        Find(judge, 2, "panic: removed all voters", "goroutine 9 [running]:",
            "github.com/bootjp/elastickv/internal/raftengine/etcd.(*Engine).applyConfChangeCommitted(0x1)",
            "\t/src/file.go:1 +0x1");

        var report = await judge.AddUnearnedAsync(
            new(TwinReport.Clear, "encrypted", 1), (_, _, _) => Task.FromResult(isConfirmed), CancellationToken.None);

        Assert.That(
            report.Differences.Where(report.Fails).Select(one => one.Cause),
            isConfirmed ? Is.Empty : Has.One.Contains("like U-80"));
    }

    private static string? Find(int code, params string[] output) => Find(Judge, code, output);

    private static string? Find(DifferenceJudge judge, int code, params string[] output)
    {
        var request = new Request("X", "");
        var reply = Reply.CreateLost(request, "") with { Exit = NodeStops.ReadError(code, [.. output], output[^1]) };
        return judge.FindKnownExit(new(new Trial(new(new RequestTable("admin"), [request]), [reply], [reply]), 0));
    }
}
