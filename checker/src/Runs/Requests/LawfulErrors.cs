using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>
/// The errors that clients may get from a correct cluster. Any other is a violation. Go adds context in front of an
/// error, so a row describes the last clause, unless it begins with <c>^</c>. The first row that matches decides.
/// </summary>
internal static class LawfulErrors
{
    private static readonly (ErrorMeaning Meaning, Regex Pattern)[] Rows =
    [
        Row(
            ErrorMeaning.Answer,
            "^ERR un(supported|known) command .*",
            "^DELETE was acknowledged, but its receipt may have been replaced",
            "^(ReceiptHandleIsInvalid|InvalidReceiptHandle|MessageNotInflight|NoSuchKey|EntityTooSmall): .*",
            @"^InvalidParameterValue: The receipt handle has expired\.",
            "^LIST returned the ETag .*",
            "^another process is draining the queue",
            "^the drain did not reach an empty queue",
            @"^SCAN did not finish in \d+ calls"),
        Row(
            ErrorMeaning.Conflict,
            "write conflict",
            @"txn locked( \(.*\))?",
            "txn already aborted",
            @"[\w ]*retry (attempts exhausted|limit exceeded)",
            @"^EXEC was aborted \(nil reply\)",
            "^(OperationAborted|TransactionConflictException|TransactionInProgressException)(: .*)?"),
        Row(
            ErrorMeaning.Busy,
            "BUSY server overloaded",
            "max connections per client exceeded",
            "(proposal|raw commit|etcd raft inbound step) queue is full(; try again later)?",
            @"all \d+ connections are in use",
            "connection pool timeout"),
        Row(
            ErrorMeaning.Timeout,
            "^(no answer|not sent)(: connect)?: timeout( before sending)?",
            "^(DeadlineExceeded|TaskCanceledException|UnprocessedItems): .*",
            "rpc error: code = (DeadlineExceeded|Canceled) desc = .*",
            "context (deadline exceeded|canceled)",
            "(i/o|retry) timeout"),
        Row(
            ErrorMeaning.Disconnected,
            "^(no answer|not sent|Unavailable|Cancelled): .*",
            // Releases up to 1.4.0 recorded this for any lost request of key-parts.
            "^no reply",
            "^(ERR )?(unexpected )?EOF",
            "(leader proxy error:|rpc error: code = Unavailable|(dial|read|write) tcp) .*",
            @"(NOTLEADER )?connection to leader .*|^\w+: group \d+: .*",
            "connection (refused|reset by peer)|broken pipe|use of closed network connection",
            "etcd raft engine is (closed|stopped)|transaction manager is shutting down|client is closed",
            "FSM-requested apply halt: .*"),
        Row(
            ErrorMeaning.NoLeader,
            "NOT(LEADER|PROPOSED)( .*)?",
            "(etcd raft engine is )?not leader",
            "leader( address| endpoint)? not found|no raft leader currently available",
            "leader redis address unknown for .*",
            "leader proxy circuit open",
            "leadership lost|(etcd raft )?leadership transfer (is )?in progress",
            "EXEC read fence (spans multiple shard leaders|route changed after ambiguous dispatch)",
            @"this replica of group \d+ is behind"),
        Row(
            ErrorMeaning.NotReady,
            "envelope cutover in progress",
            "(writer registration not committed|storage envelope active but writer not yet registered).*",
            @"[\w ]*blocked on pending §4.1 writer registration.*",
            "the group's leader has not learned the newest keys",
            "hlc: physical(/logical)? ceiling (exhausted|expired).*"),
        Row(
            ErrorMeaning.Unavailable,
            "^Internal(Error|Failure): internal error",
            "^ServiceUnavailable: service unavailable",
            "^(InternalServerError|ServiceUnavailable): the response has no message",
            "^(BadGateway|GatewayTimeout|NoSuchUpload): .*"),
        Row(ErrorMeaning.MemberMissing, "PartitionCount > 1 requires every cluster peer .*"),
    ];

    /// <summary>Returns null for an error that neither this table nor the user's list has.</summary>
    public static ErrorMeaning? Classify(string error, RunRecord run)
    {
        if (DecryptionFailures.IsOne(error))
            return null;
        var text = Unwrap(error);
        return run.LawfulErrors.Concat(Rows)
            .Where(row => row.Pattern.IsMatch(text))
            .Select(row => (ErrorMeaning?)row.Meaning)
            .FirstOrDefault();
    }

    /// <summary>Removes a script's stack, and the list of replies in which old histories quote an EXEC.</summary>
    public static string Unwrap(string error)
    {
        if (error.Split("EXEC was answered with [-", 2) is ["", var replies])
            error = replies.Split(", -", 2)[0].TrimEnd(']');
        return error.Split("stack traceback:", 2)[0].TrimEnd();
    }

    private static (ErrorMeaning, Regex) Row(ErrorMeaning meaning, params string[] clauses) => (
        meaning,
        new Regex(
            $"(^|: |desc = |\n)(ERR )?({string.Join('|', clauses)})$",
            RegexOptions.ExplicitCapture | RegexOptions.Singleline,
            TimeSpan.FromMinutes(1)));
}
