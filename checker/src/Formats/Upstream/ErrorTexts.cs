using System.Text.RegularExpressions;
using static Elastickv.Jepsen.Checker.Formats.Upstream.ErrorEffect;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// The table of errors that clients get from elastickv d9a031d, 1b8cafce2 and the reference node (spec §13.4). A row
/// gives its texts a meaning, if a correct cluster may return them, and an effect on a write.
/// </summary>
/// <remarks>
/// Go prepends context to an error, so the meaning is that of the first row that matches the last clause, or the whole
/// error if its text begins with <c>^</c>. An effect holds wherever in the error its text stands. An error
/// that no row matches counts by its effect alone, so the table need not be complete.
/// </remarks>
internal static class ErrorTexts
{
    /// <summary>All that newer builds say of a failure in DynamoDB, even of a write that lost its conflicts.</summary>
    public const string Masked = "InternalServerError: internal error";

    /// <summary>Newer builds put this in place of a lost leader, a timeout, a broken connection or a cutover.</summary>
    public const string OutcomeUnknown = "outcome unknown";

    /// <summary>How the reference node's HTTP errors begin if it has not proposed the write.</summary>
    public const string NothingDone = "nothing was done";

    public const string NotLeader = "not leader", Busy = "BUSY ";
    public const string TransferRejected = "transfer was rejected";

    private static readonly Row[] Rows =
    [
        new(ErrorMeaning.Unavailable, Ambiguous, $"([Oo]peration|transaction|forward) {OutcomeUnknown}"),
        new(
            ErrorMeaning.Unavailable,
            Unstated,
            "^Unavailable: Route unavailable",
            $"^{Masked}",
            "^ServiceUnavailable: (Service unavailable|server is stopping)",
            "read fence unavailable|server is shutting down",
            "SCAN cursor expired or invalid; restart at 0"),
        new(ErrorMeaning.Answer, AttemptRefused, "cross-group snapshot requires( .*)?"),
        new(
            ErrorMeaning.Conflict,
            Unstated,
            "^Aborted: Operation aborted",
            "^SlowDown: conflicting operation in progress.*",
            "write conflict",
            @"txn locked( \(.*\))?",
            "txn already aborted",
            "table routing changed during read; please retry",
            @"[\w ]*retry (attempts exhausted|limit exceeded)",
            "^(OperationAborted|TransactionConflictException|TransactionInProgressException)(: .*)?"),
        new(ErrorMeaning.Conflict, AttemptRefused, "redis txn retry limit exceeded"),
        new(
            ErrorMeaning.Busy,
            Unstated,
            $"{Busy}server overloaded",
            "max connections per client exceeded",
            "(proposal|raw commit|etcd raft inbound step) queue is full(; try again later)?",
            @"all \d+ connections are in use",
            "connection pool timeout"),
        new(
            ErrorMeaning.Busy,
            AttemptRefused,
            $"^{Busy}",
            "^ERR max connections per client exceeded",
            "raft engine: proposal queue is full"),
        new(ErrorMeaning.Timeout, Ambiguous, "context (deadline exceeded|canceled)", "i/o timeout"),
        new(
            ErrorMeaning.Timeout,
            Unstated,
            "^DeadlineExceeded: .*",
            "rpc error: code = (DeadlineExceeded|Canceled) desc = .*",
            "retry timeout"),

        // A refused connection may be the second try of a follower that forwards.
        new(ErrorMeaning.Disconnected, Ambiguous, "connection (refused|reset by peer)"),
        new(
            ErrorMeaning.Disconnected,
            Unstated,
            "^(Unavailable|Cancelled): .*",
            "^(ERR )?(unexpected )?EOF",
            "(leader proxy error:|rpc error: code = Unavailable|(dial|read|write) tcp) .*",
            @"(NOTLEADER )?connection to leader .*|^\w+: group \d+: .*",
            "broken pipe|use of closed network connection",
            "etcd raft engine is (closed|stopped)|transaction manager is shutting down|client is closed",
            "FSM-requested apply halt: .*"),

        // The proposal may have been appended before leadership was lost.
        new(
            ErrorMeaning.NoLeader,
            Ambiguous,
            "NOTLEADER( .*)?",
            $"(etcd raft engine is )?{NotLeader}",
            "leader not found|leader proxy circuit open",
            "leadership lost|(etcd raft )?leadership transfer (is )?in progress"),
        new(
            ErrorMeaning.NoLeader,
            Unstated,
            "NOTPROPOSED( .*)?",
            "leader (address|endpoint) not found|no raft leader currently available",
            "leader redis address unknown for .*",
            "composed-1: (observed catalog version evicted|route ownership shifted).*",
            "EXEC read fence (spans multiple shard leaders|route changed after ambiguous dispatch)",
            @"this replica of group \d+ is behind"),
        new(
            ErrorMeaning.NoLeader,
            AttemptRefused,
            "^ERR (leader redis address unknown for|EXEC read fence spans multiple shard leaders)"),
        new(
            ErrorMeaning.NotReady,
            AttemptRefused,
            "raft engine: envelope cutover in progress",
            "(writer registration not committ|(storage envelope active but )?writer not yet registered).*",
            @"[\w ]*blocked on pending §4\.1 writer registration.*"),
        new(
            ErrorMeaning.NotReady,
            Unstated,
            "envelope cutover in progress",
            "the group's leader has not learned the newest keys",
            "hlc: physical(/logical)? ceiling (exhausted|expired).*"),
        new(
            ErrorMeaning.Unavailable,
            Unstated,
            "^Internal(Error|Failure): internal error",
            "^ServiceUnavailable: (service|chunkblob durability is temporarily) unavailable",
            "^(BadGateway|GatewayTimeout|NoSuchUpload): .*"),
        new(ErrorMeaning.MemberMissing, Unstated, "PartitionCount > 1 requires every cluster peer .*"),
        new(
            meaning: null,
            Ambiguous,
            $"leader forward failed after|{OutcomeUnknown}|leadership transfer|connection re",
            @"failed integrity check \(GCM tag mismatch\)|no cipher configured"),

        // The code ERR alone proves nothing: nodes also use it after an ambiguous dispatch.
        new(
            meaning: null,
            Refused,
            "^(EXECABORT|WRONGTYPE|NOPROTO|NOSCRIPT)",
            "^ERR (un(supported|known) command|wrong number of arguments|syntax error|value is not)",
            "^ERR (invalid expire time|EXEC without MULTI)"),
    ];

    /// <summary>Returns the meaning of a node's error, or null if it is unlisted or a decryption failure.</summary>
    /// <param name="added">The rows of a user's list, which come first.</param>
    public static ErrorMeaning? Classify(string error, IEnumerable<(ErrorMeaning Meaning, Regex Pattern)>? added = null)
    {
        if (DecryptionFailures.Matches(error))
            return null;
        var text = Unwrap(error);
        return added?.Where(row => row.Pattern.IsMatch(text)).Select(row => (ErrorMeaning?)row.Meaning).FirstOrDefault()
            ?? Array.Find(Rows, row => row.Meaning is not null && row.LastClause.IsMatch(text))?.Meaning;
    }

    public static ErrorEffect FindEffect(string error) =>
        Array.Exists(Rows, row => row.Effect == Ambiguous && row.Anywhere.IsMatch(error))
            ? Ambiguous
            : Array.Find(Rows, row => row.Effect > Ambiguous && row.Anywhere.IsMatch(error))?.Effect ?? Unstated;

    /// <summary>Checks whether an AWS error code is known to say that a write was not executed.</summary>
    public static bool IsRefusalCode(string? code) => code is not null && (ErrorWords.Rejection.IsMatch(code)
        || code is "TransactionCanceledException" or "TransactionConflictException" or "ConditionalRequestConflict");

    /// <summary>
    /// Checks whether an error says by itself that something is wrong: it rejects the request, or reports damage.
    /// </summary>
    public static bool IsAccusing(string error) => ErrorWords.Rejection.IsMatch(error) || StorageErrors.IsDamage(error);

    /// <summary>Checks whether an error is elastickv's or Redis's reply to an unknown command.</summary>
    public static bool IsUnknownCommand(string error) =>
        error.StartsWith("ERR unsupported command", StringComparison.Ordinal)
        || error.StartsWith("ERR unknown command", StringComparison.Ordinal);

    /// <summary>Removes a script's stack, and the list of replies in which old histories quote an EXEC.</summary>
    public static string Unwrap(string error)
    {
        if (error.Split("EXEC was answered with [-", 2) is ["", var replies])
            error = replies.Split(", -", 2)[0].TrimEnd(']');
        return error.Split("stack traceback:", 2)[0].TrimEnd();
    }

    private sealed class Row(ErrorMeaning? meaning, ErrorEffect effect, params string[] texts)
    {
        public ErrorMeaning? Meaning => meaning;

        public ErrorEffect Effect => effect;

        public Regex LastClause => field ??= Compile($"(^|: |desc = |\n)(ERR )?({string.Join('|', texts)})$");

        /// <summary>Ignores case only where a match makes a write indeterminate, which is always safe.</summary>
        public Regex Anywhere => field ??= Compile((effect == Ambiguous ? "(?i)" : "") + string.Join('|', texts));

        private static Regex Compile(string pattern) => new(
            pattern,
            RegexOptions.ExplicitCapture | RegexOptions.Singleline | RegexOptions.CultureInvariant,
            TimeSpan.FromMinutes(1));
    }
}
