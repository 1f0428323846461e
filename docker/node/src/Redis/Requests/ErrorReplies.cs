namespace Elastickv.Node.Redis.Requests;

/// <summary>
/// The Redis error replies of spec §13.4, each starting with an error code (H-10). An indeterminate write must return
/// <c>NOTLEADER</c> or an <c>ERR</c> containing <c>context deadline exceeded</c>, because clients treat every other
/// <c>ERR</c> as a definite failure.
/// </summary>
internal static class ErrorReplies
{
    public const string LeaderNotFound = "NOTLEADER leader not found";

    public const string DeadlineExceeded = "ERR context deadline exceeded";

    public const string Busy = "BUSY server overloaded";

    public const string NotLeading = "NOTLEADER etcd raft engine is not leader";

    /// <summary>The error for a write that conflicted on every attempt.</summary>
    public const string RetryLimit = "ERR redis txn retry limit exceeded: write conflict";

    /// <summary>The node-to-node error for a forwarded command that was not proposed and may be retried.</summary>
    public const string NotProposed = "NOTPROPOSED not leader";

    /// <summary>Whether an error reply says that the command had no effect.</summary>
    public static bool IsDefinite(string error) => !error.StartsWith("NOTLEADER", StringComparison.Ordinal) && !error.Contains("context deadline exceeded", StringComparison.Ordinal);

    /// <summary>Whether an error comes from a row that did not decrypt.</summary>
    public static bool IsOfStore(string error) =>
        error.StartsWith("ERR store: ", StringComparison.Ordinal)
        || error.StartsWith("ERR encryption: ", StringComparison.Ordinal);

    public static string WithoutCode(string error) => error[(error.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    /// <summary>Translates a forwarding connection error to Go's network error text; null for other errors.</summary>
    public static string? FindNetworkError(string error)
    {
        if (error.StartsWith("ERR dial tcp ", StringComparison.Ordinal))
        {
            // This node's dial includes a greeting. In Go, a connection that breaks after the connect is no dial error.
            bool isBroken = error.Split(": ")[^1] is "EOF" or "Connection reset by peer" or "Broken pipe";
            return isBroken ? "EOF" : WithoutCode(error);
        }

        if (error.StartsWith($"{DeadlineExceeded}: leader ", StringComparison.Ordinal))
            return "i/o timeout";

        return error.StartsWith("NOTLEADER connection to leader ", StringComparison.Ordinal) ? "EOF" : null;
    }

    public static string NotLeader(string reason) => "NOTLEADER " + reason;

    public static string Refused(string reason) => "ERR " + reason;

    public static string LeaderAddressUnknown(string raftAddress) => $"ERR leader redis address unknown for {raftAddress}";

    /// <summary>Formats the indeterminate error for a forwarded command that timed out.</summary>
    public static string ForwardTimedOut(string address) => $"{DeadlineExceeded}: leader {address}: i/o timeout";

    /// <summary>Formats the indeterminate error for a connection lost after forwarding.</summary>
    public static string ForwardBroken(string address, string reason) => $"NOTLEADER connection to leader {address} lost after sending: {reason}";
}
