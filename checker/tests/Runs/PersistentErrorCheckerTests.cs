using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class PersistentErrorCheckerTests
{
    private const string Invalid = "rpc error: code = Unknown desc = invalid request";
    private const string Opaque = "InternalError: internal error";
    private const string Cutover = "raft engine: envelope cutover in progress";

    [TestCase(Invalid, "keeps-failing: invalid request")]
    [TestCase("ERR invalid request", "keeps-failing: invalid request")]
    [TestCase("EXEC was answered with [-invalid request, -invalid request]", "keeps-failing: invalid request")]
    [TestCase("InternalError: row 7 is gone", "keeps-failing: row is gone")]
    public void A_request_that_keeps_failing_through_a_node_is_a_cause(string error, string signature)
    {
        var cause = Load(new RunSketch(), 1, 6, "read", error).Causes().Single();

        Assert.That((cause.Signature, cause.Nodes.Single()), Is.EqualTo((signature, "n2")));
    }

    [TestCase("BUSY server overloaded")]
    [TestCase("NOTLEADER leader not found")]
    [TestCase("no answer: timeout")]
    [TestCase("no reply")]
    [TestCase("not sent: connect: ConnectionRefused")]
    [TestCase("context deadline exceeded")]
    [TestCase("redis txn retry limit exceeded: write conflict")]
    [TestCase("OperationAborted: conflicting conditional operation in progress")]
    [TestCase("NoSuchKey: object not found")]
    [TestCase("ERR unsupported command 'BLPOP'")]
    [TestCase("EVAL found not enough money")]
    public void Expected_errors_and_timeouts_are_not_violations(string error) => AssertValid(Load(new RunSketch(), 1, 20, "write", error));

    [Test]
    public void Errors_during_a_fault_are_no_violation() =>
        AssertValid(Load(new RunSketch().Fault(1, 9, "partition-leader", "n1"), 1, 11, "read", Opaque));

    [Test]
    public void Errors_without_a_majority_are_no_violation() =>
        AssertValid(Load(new RunSketch().Exit(1, "n1", "gone").Exit(1, "n3", "gone"), 1, 11, "read", Opaque));

    [Test]
    public void Errors_after_disk_corruption_are_not_violations() =>
        AssertValid(Load(new RunSketch().Start(1, "n1", StartReason.SpoiltDisk), 1, 11, "read", Invalid));

    [Test]
    public void A_rollout_step_may_hold_writes_back() =>
        AssertValid(Load(
            new RunSketch()
                .Event(1, RunEventKind.RolloutBegin, "cutover")
                .Event(20, RunEventKind.RolloutEnd, "cutover"),
            1,
            20,
            "write",
            Cutover));

    [Test]
    public void A_short_burst_is_no_violation() => AssertValid(Load(new RunSketch(), 3, 5, "write", Cutover));

    [Test]
    public void Transactions_on_other_keys_do_not_dilute_a_failing_one()
    {
        var run = new RunSketch();
        for (var i = 0; i < 200; i++)
            run.Call(
                i / 10.0,
                "n2",
                "txn",
                null,
                i % 10 == 0 ? Invalid : null,
                i % 10 == 0 ? """[[:r "x5" nil]]""" : """[[:r "l5" nil]]""");

        Assert.That(run.Signatures(), Is.EqualTo(["keeps-failing: invalid request"]));
    }

    [Test]
    public void An_outage_is_named_after_its_first_error_even_if_that_came_during_a_fault()
    {
        var run = Load(new RunSketch().Fault(1, 9, "transfer-leader", "n1"), 1, 3, "write", null);
        Load(Load(run, 3, 9, "write", Cutover), 9, 30, "write", "hlc: ceiling exhausted");

        var cause = run.Found("live", new Finding("not-live", "") { Node = "n1" }).Causes().Single();

        Assert.That((cause.Signature, cause.Time), Is.EqualTo(($"keeps-failing: {Cutover}", RunSketch.At(3))));
    }

    private static RunSketch Load(RunSketch run, int from, int to, string function, string? error)
    {
        for (var quarter = from * 4; quarter < to * 4; quarter++)
            run.Call(quarter / 4.0, "n2", function, "k", error);
        return run;
    }

    private static void AssertValid(RunSketch run) =>
        Assert.That(run.Check(new PersistentErrorChecker()).Verdict, Is.EqualTo(Verdict.Valid));
}
