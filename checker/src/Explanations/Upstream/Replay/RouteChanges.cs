namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// Finds Raft entries that an elastickv follower rejected because it had not yet loaded their route catalog version.
/// Followers load that catalog independently of the log.
/// </summary>
internal static class RouteChanges
{
    public static bool NamesNewVersion(LoggedRequest request) => request is { RouteVersion: > 1, Written.Count: > 0 };

    /// <summary>
    /// Returns the requests that a follower skipped before it first applied a request with the same route catalog
    /// version. Skips by a leader, or by a node that never reaches that version, are excluded as a different bug.
    /// </summary>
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
