namespace Elastickv.Node.Redis.Requests;

/// <summary>
/// Error replies of spec §13.4, each with a code as its first token (H-10 closed). A client takes every <c>ERR</c> for a definite failure except
/// those that contain <c>context deadline exceeded</c>, and every <c>NOTLEADER</c> to a write for an unknown outcome; an unknown outcome
/// must therefore carry one of these two, and never any other text.
/// </summary>
internal static class ErrorReplies
{
    public const string LeaderNotFound = "NOTLEADER leader not found";

    public const string DeadlineExceeded = "ERR context deadline exceeded";

    public const string Busy = "BUSY server overloaded";

    public const string NotLeading = "NOTLEADER etcd raft engine is not leader";

    /// <summary>A write lost every attempt to other writes of its keys.</summary>
    public const string RetryLimit = "ERR redis txn retry limit exceeded: write conflict";

    /// <summary>Between nodes only: the command arrived at a node that does not lead, and nothing was proposed.</summary>
    public const string NotProposed = "NOTPROPOSED not leader";

    /// <summary>Whether an error reply says that the command had no effect.</summary>
    public static bool IsDefinite(string error) => !error.StartsWith("NOTLEADER", StringComparison.Ordinal) && !error.Contains("context deadline exceeded", StringComparison.Ordinal);

    /// <summary>An error reply without its first word.</summary>
    public static string WithoutCode(string error) => error[(error.IndexOf(' ', StringComparison.Ordinal) + 1)..];

    /// <summary>
    /// Go's text for the failure of the connection to the leader that a reply reports; null if it reports none.
    /// </summary>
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

    /// <summary>The leader has the command and did not answer in time.</summary>
    public static string ForwardTimedOut(string address) => $"{DeadlineExceeded}: leader {address}: i/o timeout";

    /// <summary>The leader may have the command, and the connection broke.</summary>
    public static string ForwardBroken(string address, string reason) => $"NOTLEADER connection to leader {address} lost after sending: {reason}";
}
