using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Derives each node's leadership intervals from its log, to one-second precision, or from the timeline if there are
/// several Raft groups. An interval ends when the node stops.
/// </summary>
internal static partial class LeaderSpans
{
    private const string LogName = "node.log";
    private const int MostSpans = 2000;

    /// <summary>
    /// The number of characters searched in each log line. Lines can be megabytes long, but leadership messages are
    /// short.
    /// </summary>
    private const int LongestLine = 400;

    /// <param name="troubles">When its nodes were down.</param>
    public static IEnumerable<NodeSpan> Of(StoredRun run, IReadOnlyCollection<NodeSpan> troubles) =>
        (run.Plan.Settings.GroupCount > 1 ? OfGroups(run) : OfLogs(run))
            .Select(lead => UntilItStopped(lead, troubles))
            .Take(MostSpans);

    private static IEnumerable<NodeSpan> OfLogs(StoredRun run) =>
        NodeIds.All(run.Plan.Settings.Nodes).SelectMany(node => Leads(run, node));

    /// <summary>
    /// Derives per-group leadership intervals from the timeline, since node logs do not name the group.
    /// </summary>
    private static IEnumerable<NodeSpan> OfGroups(StoredRun run) =>
        from happened in run.Timeline
        let seen = happened.Data as GroupLeaderSeen
        where seen is not null && !happened.Nodes.IsEmpty
        let next = run.Timeline.FirstOrDefault(later => later.Time > happened.Time && seen.Equals(later.Data))
        select new NodeSpan(
            happened.Nodes[0],
            NodeSpanState.Leader,
            PageContent.Seconds(happened.Time),
            next is null ? null : PageContent.Seconds(next.Time),
            $"leader of group {seen.Group}")
        {
            Group = seen.Group,
        };

    private static NodeSpan UntilItStopped(NodeSpan lead, IReadOnlyCollection<NodeSpan> troubles) =>
        troubles.Where(trouble =>
            trouble.Node == lead.Node
                && trouble.State is (NodeSpanState.Down or NodeSpanState.Halted or NodeSpanState.Refused)
                && trouble.From > lead.From)
            .MinBy(trouble => trouble.From) is { } stop
            && !(lead.To < stop.From)
            ? lead with { To = stop.From }
            : lead;

    private static IEnumerable<NodeSpan> Leads(StoredRun run, string node)
    {
        if (run.Disks.LastOrDefault(disk => disk.Node == node)?.Files.FirstOrDefault(file => file.Name == LogName) is not { } log)
            yield break;
        (double From, string Term)? lead = null;
        foreach (var line in new NodeLog(node, log, run.Timeline).Read())
        {
            if (line.Time is not { } time || Change().Match(line.Text[..Math.Min(line.Text.Length, LongestLine)]) is not { Success: true } change)
                continue;
            var at = PageContent.Seconds(time);
            if (lead is { } over)
                yield return Span(node, over.From, at, over.Term);
            lead = change.Groups["won"].Success ? (at, change.Groups["term"].Value) : null;
        }

        if (lead is { } last)
            yield return Span(node, last.From, null, last.Term);
    }

    private static NodeSpan Span(string node, double from, double? to, string term) =>
        new(node, NodeSpanState.Leader, from, to, string.Create(CultureInfo.InvariantCulture, $"leader of term {term}"));

    /// <summary>Matches the leadership change messages of etcd's raft library and the reference node.</summary>
    [GeneratedRegex(
        @"(?<won>became leader at|raft: leads) term (?<term>\d+)"
            + "|became (follower|candidate|pre-candidate) at term|raft: lost the lead",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Change();
}
