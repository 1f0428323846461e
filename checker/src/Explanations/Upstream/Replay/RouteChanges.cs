namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// A follower of elastickv learns a new route catalog outside the log. Until then it refuses the entries that name
/// that version, while the leader applies them.
/// </summary>
internal static class RouteChanges
{
    public static bool NamesNewVersion(LoggedRequest request) => request is { RouteVersion: > 1, Written.Count: > 0 };

    /// <summary>
    /// Of the requests that a node lacks, those before the first of their catalog version that it applied. A node that
    /// never applies one has another bug, and so does a leader.
    /// </summary>
    public static List<LoggedRequest> FindRefused(LogReplay replay, string node, HashSet<LoggedRequest> lacking) =>
    [
        .. from raft in replay.Groups
           from version in raft.Requests.Where(NamesNewVersion).GroupBy(request => request.RouteVersion)
           where !version.All(lacking.Contains)
           from request in version.TakeWhile(lacking.Contains)
           where raft.Leaders.GetValueOrDefault(request.Term) != node
           select request,
    ];
}
