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
    /// <param name="replay">The logs.</param>
    /// <param name="node">The node.</param>
    /// <param name="lacking">The requests whose rows it lacks.</param>
    /// <param name="snapshots">
    /// The indexes of the snapshots that it installed. It applied no entry of those itself.
    /// </param>
    public static List<LoggedRequest> FindRefused(
        LogReplay replay, string node, HashSet<LoggedRequest> lacking, params IEnumerable<ulong> snapshots) =>
    [
        .. from raft in replay.Groups
           from version in raft.Requests.Where(NamesNewVersion)
               .OrderBy(request => replay.ChecksOf(request).Where(one => replay.GroupOf(one) == raft).Append(request)
                   .Min(one => one.Order))
               .GroupBy(request => (request.RouteVersion, snapshots.Count(index => index < request.Index)))
           where raft.Requests.Exists(
               one => NamesNewVersion(one) && one.RouteVersion >= version.Key.RouteVersion && !lacking.Contains(one))
           from request in version.TakeWhile(lacking.Contains)
           where raft.Leaders.GetValueOrDefault(request.Term) != node
           select request,
    ];
}
