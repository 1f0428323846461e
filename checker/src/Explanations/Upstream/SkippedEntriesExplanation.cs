using System.Text;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for a replica that skipped Raft entries which were committed but unapplied when it started. The
/// replica's log output must show that backlog. Another replica must hold the entries' rows.
/// </summary>
internal sealed record SkippedEntriesExplanation : IssueExplanation
{
    /// <summary>The time, in nanoseconds, that a new leader may serve before polling detects it.</summary>
    private const long PollingDelay = 500_000_000;

    /// <summary>
    /// The trigger for a route catalog change. If set, the rule covers entries that a follower rejected for an unloaded
    /// catalog version. Otherwise it covers entries skipped at startup.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IssueTrigger? NewRoutes { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(NewRoutes);

    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override bool MayExcuse(Finding finding) => finding.Key is not null;

    internal override void Apply(ExplanationContext context)
    {
        if (NewRoutes is null)
            ExplainBacklogs(context);
        else if (context.FindWindows(NewRoutes).Count > 0)
            LogProofs.Apply(context, proof => Explain(context, proof, [.. FindRefused(context, proof.Replay)]));
    }

    private static void ExplainBacklogs(ExplanationContext context)
    {
        var backlogs = RaftStart.FindAll(context.Evidence).Where(start => start.Applied < start.Commit)
            .DistinctBy(start => (start.Node, start.Applied, start.Commit))
            .ToList();
        if (backlogs.Count > 0)
            LogProofs.Apply(context, proof => Explain(context, proof, [.. FindExposed(proof.Replay)]));

        IEnumerable<(string, List<LoggedRequest>)> FindExposed(LogReplay replay) =>
            from backlog in backlogs
            let requests = replay.Requests
                .Where(request => request is { NeedsRoutes: true, Written.Count: > 0 })
                .Where(request => request.Index > backlog.Applied && request.Index <= backlog.Commit)
                .ToList()
            where requests.Count > 0
            select (backlog.Node, requests);
    }

    private static IEnumerable<(string, List<LoggedRequest>)> FindRefused(ExplanationContext context, LogReplay replay)
    {
        var exposed = replay.Requests.Where(RouteChanges.NamesNewVersion).ToList();
        return from node in context.Run.Nodes
               where exposed.Count > 0
               let requests = RouteChanges.FindRefused(
                   replay,
                   node,
                   [.. FindSkipped(context, replay, node, exposed)],
                   [.. context.Evidence.Logs.FindRestoredSnapshots(node).Select(snapshot => snapshot.Index)])
               where requests.Count > 0
               select (node, requests);
    }

    /// <summary>
    /// Determines which of the <c>exposed</c> requests each node really skipped, and attributes the consequences to the
    /// known issue. Returns the length of <c>exposed</c>.
    /// </summary>
    private static int Explain(
        ExplanationContext context, Corrections corrections, List<(string Node, List<LoggedRequest> Requests)> exposed)
    {
        var skipped = exposed.GroupBy(one => one.Node, StringComparer.Ordinal).ToDictionary(
            node => node.Key,
            node => FindSkipped(context, corrections.Replay, node.Key, [.. node.SelectMany(one => one.Requests)]),
            StringComparer.Ordinal);
        AddInherited(context, corrections.Replay, skipped);
        var independent = IndependentWrites.Find(
            corrections.Replay.Requests, [.. exposed.SelectMany(one => one.Requests)]);
        foreach (var (node, requests) in skipped)
        {
            var held = ReadVersions(context.Run, node);
            var replica = new DivergedReplica(
                corrections.Replay,
                [.. requests.Where(one => corrections.Confirm(one))],
                request => request.Rows.TrueForAll(row => held.Contains((row.Key, request.Commit))));
            var damage = new SkippedWrites(corrections, node, replica);
            damage.CorrectReads(read => LoggedLeadership.Of(context.Evidence)
                .FindFirstLead(node, read.Invocation.Time, read.Completion.Time + PollingDelay) is not null);
            context.Excuse(finding => damage.Explains(finding) && !independent.Contains((finding.Key, finding.Version)));
        }

        return exposed.Count;
    }

    /// <summary>Propagates skipped requests to nodes that installed a snapshot from an affected leader.</summary>
    private static void AddInherited(
        ExplanationContext context, LogReplay replay, Dictionary<string, List<LoggedRequest>> skipped)
    {
        foreach (var install in context.Evidence.Snapshots.OrderBy(window => window.End))
        {
            // Only the log has the index, and a clock fault can move its line away from a polled install.
            var node = install.Nodes[0];
            var logged = context.Evidence.Logs.FindRestoredSnapshots(node).ToList();
            var near = logged.FindAll(snapshot => snapshot.Begin <= install.End && snapshot.End >= install.Begin);
            var covered = (near.Count > 0 ? near : logged).Max(snapshot => (ulong?)snapshot.Index);
            var own = skipped.GetValueOrDefault(node, []);
            var sent = (
                from sender in skipped
                from requests in sender.Value.Where(one => one.Index <= covered).GroupBy(replay.GroupOf)
                where LoggedLeadership.Of(context.Evidence)
                    .FindFirstLead(sender.Key, install.Begin, install.End, requests.Key) is not null
                from request in requests
                select request).Except(own).ToList();
            if (sent.Count > 0)
                skipped[node] = [.. own, .. FindSkipped(context, replay, node, sent)];
        }
    }

    /// <summary>
    /// Returns the requests that a node skipped. Their rows are missing from its final store, or from a captured state
    /// that had reached their Raft index.
    /// </summary>
    private static List<LoggedRequest> FindSkipped(
        ExplanationContext context, LogReplay replay, string node, List<LoggedRequest> exposed)
    {
        var skipped = new List<LoggedRequest>();
        foreach (var group in new RaftGroups(context.Run).All)
        {
            var images = group.Run.Disks.RemoveAll(image => image.Node != node);
            foreach (var state in images.SelectMany(image => ReplicaStates.Of(image, new AuditNotes())))
            {
                var held = VersionsIn(state.Read()).ToHashSet();
                var isLast = !state.IsSnapshot && state.Label == images[^1].Label;
                skipped.AddRange(exposed.Where(request => replay.GroupOf(request).Id == group.Id
                    && (request.Index <= state.Index || isLast)
                    && request.Commit > state.Meta.RetentionMark
                    && !request.Written.Exists(version => held.Contains((version.Row.Key, version.Timestamp)))));
            }
        }

        return skipped;
    }

    /// <summary>Every version that any captured file of a node holds.</summary>
    private static HashSet<(string Key, ulong Timestamp)> ReadVersions(RunRecord run, string node)
    {
        var held = new HashSet<(string Key, ulong Timestamp)>();
        foreach (var image in run.Disks.Where(image => image.Node == node))
            DiskWalk.Rows(image, new AuditNotes(), source => held.UnionWith(VersionsIn(source.Read())));
        return held;
    }

    private static IEnumerable<(string Key, ulong Timestamp)> VersionsIn(IEnumerable<StoredRow> rows) => rows
        .Where(row => row.Kind == RowKind.Version)
        .Select(row => (Encoding.Latin1.GetString(row.UserKey.Span), row.CommitTimestamp));
}
