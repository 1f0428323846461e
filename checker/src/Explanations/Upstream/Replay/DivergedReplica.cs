namespace Elastickv.Jepsen.Checker.Explanations.Replay;

/// <summary>
/// Simulates a replica that skipped some logged requests, to find the later conflicts that it decides differently from
/// the other replicas.
/// </summary>
internal sealed class DivergedReplica
{
    /// <param name="replay">What the other replicas did.</param>
    /// <param name="skipped">The requests that only they applied.</param>
    /// <param name="holds">Whether it holds the rows of a request. It may have skipped a refused one too.</param>
    public DivergedReplica(LogReplay replay, HashSet<LoggedRequest> skipped, Func<LoggedRequest, bool> holds)
    {
        foreach (var group in replay.Groups.Where(group => group.Requests.Exists(skipped.Contains)))
        {
            var rules = new TransactionRules(group.TookEffect);

            // A follower that knew the catalog at a PREPARE also knows it at the COMMIT.
            var prepares = group.Requests.Where(skipped.Contains).Where(RouteChanges.NamesNewVersion)
                .SelectMany(replay.ChecksOf)
                .ToHashSet();
            foreach (var request in group.Requests)
            {
                var own = request.Copy();
                var isSkipped = skipped.Contains(request) || prepares.Contains(request)
                    || (request is { Phase: RequestPhase.OnePhase, Written.Count: 0 } && !holds(request));
                if (!isSkipped)
                    rules.Apply(own);
                Missing.AddRange(Subtract(request, own));
                Extra.AddRange(Subtract(own, request).Select(version => (version.Row, request)));
            }
        }
    }

    /// <summary>The row versions that the other replicas wrote and this one lacks.</summary>
    public List<RowVersion> Missing { get; } = [];

    /// <summary>The rows that only this replica wrote.</summary>
    public List<(Mutation Row, LoggedRequest Request)> Extra { get; } = [];

    private static IEnumerable<RowVersion> Subtract(LoggedRequest one, LoggedRequest other) => one.Written.ExceptBy(
        other.Written.Select(version => version.Row.Key), version => version.Row.Key, StringComparer.Ordinal);
}
