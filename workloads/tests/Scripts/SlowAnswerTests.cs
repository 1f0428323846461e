using System.Text;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Workloads.Tests.Scripts;

/// <summary>A slow or missing answer is not lost data.</summary>
[TestFixture]
internal sealed class SlowAnswerTests
{
    private const string Reset = "/RawKV/RawScanAt on 127.0.0.1:43951: The HTTP/2 server reset the stream. "
        + "HTTP/2 error code 'CANCEL' (0x8). (HttpProtocolError)";

    private const string NoKey = "Unknown: store: decrypt value: key_id=1: encryption: unknown key_id";

    [Test]
    public void A_reset_stream_is_no_answer_but_another_lost_connection_is_an_error()
    {
        Assert.That(StepContext.Describe(new(GrpcStatus.Unavailable, Reset)), Is.EqualTo(StepContext.NoAnswer));
        Assert.That(StepContext.Describe(new(GrpcStatus.Unavailable, "not leader")), Does.EndWith("not leader"));
    }

    [TestCase("NOTLEADER leader not found", ExpectedResult = true)]
    [TestCase("Unknown: etcd raft engine is not leader", ExpectedResult = true)]
    [TestCase("BUSY server overloaded", ExpectedResult = true)]
    [TestCase("ERR context deadline exceeded", ExpectedResult = false)]
    [TestCase(NoKey, ExpectedResult = false)]
    [TestCase("ERR a new error", ExpectedResult = true)]
    public bool A_read_is_repeated_unless_it_timed_out_or_did_not_decrypt(string error) =>
        new ReadFailure("failed", error).MayPass;

    [TestCase("503 ServiceUnavailable", ExpectedResult = true)]
    [TestCase("500 InternalError", ExpectedResult = true)]
    public bool A_read_over_http_is_repeated_after_a_server_error(string answer) =>
        new ReadFailure(answer, answer).MayPass;

    [TestCase("ERR context deadline exceeded", true, LifeViolations.NotServing)]
    [TestCase("NOTLEADER leader not found", false, LifeViolations.NotServing)]
    [TestCase("NOTLEADER leader not found", true, LifeViolations.Unreadable)]
    [TestCase(NoKey, false, LifeViolations.Unreadable)]
    public void A_failed_read_is_a_loss_only_if_a_stall_does_not_explain_it(string error, bool serves, string expected)
    {
        var outcome = new LifeOutcome();

        new ReadFailure("failed", error).AddTo(outcome, "GET", serves);

        Assert.That(outcome.Complete(Life.Parse("lone, write"))[LifeOutcome.Violations], Is.EqualTo([expected]));
    }

    [TestCase("lone, call bootstrap writers=8192", ExpectedResult = 40)]
    [TestCase("groups, bootstrap, call add group=2, call enable-storage", ExpectedResult = 10)]
    [TestCase("pair, bootstrap, misname, call enable-raft", ExpectedResult = 10)]
    [TestCase("lone, bootstrap, sidecar torn, call enable-raft", ExpectedResult = 3)]
    public double A_call_that_is_slow_by_design_gets_its_time(string life) =>
        StepTimeouts.Choose(Life.Parse(life), isReplay: false).TotalSeconds;

    [TestCase(null, "the registry has no row for it")]
    [TestCase(0u, "the registry has epoch 0")]
    [TestCase(1u, null)]
    public void A_missing_registration_is_described_but_compared_without_numbers(uint? registered, string? found)
    {
        var wrapped = new string('A', 80);
        var own = SidecarContent.Parse(Encoding.UTF8.GetBytes($$"""
            {"version":2,"raft_applied_index":5,"storage_envelope_active":true,"storage_envelope_cutover_index":5,
             "raft_envelope_cutover_index":0,"active":{"storage":1,"raft":2},"keys":{
             "1":{"purpose":"storage","wrapped":"{{wrapped}}","created":"2026-01-02T15:04:05Z","local_epoch":1},
             "2":{"purpose":"raft","wrapped":"{{wrapped}}","created":"2026-01-02T15:04:05Z","local_epoch":1} } }
            """))!;
        var rows = registered is { } epoch ? new() { [1] = epoch } : new Dictionary<uint, uint>();

        var missing = Registrations.FindMissing("n1", own, rows);

        Assert.That(missing?.Fact, Is.EqualTo(found is null ? null : "n1 does not register"));
        Assert.That(
            missing?.Describe(TimeSpan.FromSeconds(10)),
            Is.EqualTo(found is null ? null : $"n1 did not register epoch 1 under key 1 in 10 s; {found}"));
    }

    [Test]
    public void What_a_step_waited_for_leads_its_evidence_once()
    {
        var outcome = new LifeOutcome().Add(LifeOutcome.Stuck, "n1 does not register");
        outcome.Evidence.AddFailure("SET s.1", "not registered");
        outcome.Evidence.AddTimeout("n1 does not register", "n1 did not register epoch 1");

        Assert.That(
            outcome.Complete(Life.Parse("lone, write")).Evidence.Lines,
            Is.EqualTo(["timed out: n1 did not register epoch 1", "SET s.1: not registered"]));
    }
}
