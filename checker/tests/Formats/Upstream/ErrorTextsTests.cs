using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Upstream;

internal sealed class ErrorTextsTests
{
    [TestCase("Conflict", "ERR key: k: write conflict", "txn locked (by 7)", "txn already aborted", "OperationAborted")]
    [TestCase("Conflict", "table routing changed during read; please retry", "redis txn retry limit exceeded")]
    [TestCase("Busy", "BUSY server overloaded", "ERR max connections per client exceeded", "proposal queue is full")]
    [TestCase("Busy", "all 8 connections are in use", "redis: connection pool timeout")]
    [TestCase(
        "Timeout", "DeadlineExceeded: x", "rpc error: code = Canceled desc = x", "context canceled", "i/o timeout")]
    [TestCase(
        "Disconnected", "Unavailable: x", "ERR EOF", "dial tcp x", "connection to leader n1 failed", "broken pipe")]
    [TestCase("Disconnected", "etcd raft engine is closed", "FSM-requested apply halt: x")]
    [TestCase("NoLeader", "NOTLEADER", "ERR not leader", "leader not found", "leader redis address unknown for n1")]
    [TestCase("NoLeader", "leader proxy circuit open", "composed-1: route ownership shifted", "leadership lost")]
    [TestCase("NoLeader", "EXEC read fence spans multiple shard leaders", "this replica of group 2 is behind")]
    [TestCase("NotReady", "envelope cutover in progress", "writer registration not committed")]
    [TestCase("NotReady", "write blocked on pending §4.1 writer registration", "hlc: physical ceiling expired")]
    [TestCase("NotReady", "the group's leader has not learned the newest keys")]
    [TestCase("Unavailable", "BadGateway: x")]
    [TestCase("MemberMissing", "PartitionCount > 1 requires every cluster peer to agree")]
    [TestCase("Conflict", "EXEC was answered with [-write conflict, -x]", "write conflict stack traceback: x")]
    [TestCase("Unavailable", "ERR operation outcome unknown", "ERR read fence unavailable", ErrorTexts.Masked)]
    [TestCase("Unavailable", "OperationOutcomeUnknown: Operation outcome unknown", "Unavailable: Route unavailable")]
    [TestCase("Conflict", "Aborted: Operation aborted", "SlowDown: conflicting operation in progress")]
    [TestCase("Answer", "ERR cross-group snapshot requires a watermark")]
    [TestCase(null, "WRONGTYPE x", "leader forward failed after", "decrypt: context canceled")]
    [TestCase(null, "", "ERR ", "pebble: ", "write conflict: disk failed", "read row: EOF", "no write conflict")]
    public void An_allowed_error_is_classified_by_its_last_clause(string? meaning, params string[] errors) =>
        Assert.That(errors.Select(error => ErrorTexts.Classify(error)?.ToString()), Is.All.EqualTo(meaning));

    [TestCase("Refused", "WRONGTYPE x", "ERR syntax error", "ERR invalid expire time in set")]
    [TestCase("AttemptRefused", "BUSY server overloaded", "redis txn retry limit exceeded: k: write conflict")]
    [TestCase("Ambiguous", "ERR operation outcome unknown", "Context Canceled")]
    [TestCase("Ambiguous", "writer not yet registered: not leader")]
    [TestCase("Ambiguous", "forward outcome unknown: raft engine: proposal queue is full")]
    [TestCase("Unstated", "x: WRONGTYPE", "wrongtype", "x: BUSY server overloaded", "raw commit queue is full")]
    [TestCase("Unstated", "envelope cutover in progress", "retry limit exceeded", "ERR read fence unavailable")]
    public void Only_an_exact_and_unambiguous_text_refuses_a_write(string effect, params string[] errors) =>
        Assert.That(errors.Select(error => $"{ErrorTexts.FindEffect(error)}"), Is.All.EqualTo(effect));
}
