using System.Collections.Immutable;
using System.IO.Enumeration;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Explanations;

internal static class TriggerEvents
{
    public static ImmutableArray<string> StartReasons { get; } =
    [
        .. NodeStops.TamperedStarts,
        StartReason.Restart,
        StartReason.SpoiltDisk,
        StartReason.KillSwitch,
        StartReason.Newcomer,
        StartReason.RebuiltSidecar,
    ];

    public static IEnumerable<TriggerWindow> Find(IssueTrigger trigger, RunEvidence evidence)
    {
        var timeline = evidence.Run.Timeline;
        var named = timeline.Where(entry => trigger.HasName(entry.Name));
        return trigger.Event switch
        {
            TriggerEvent.Fault => FindPeriods(Period.Faults(timeline)),
            TriggerEvent.Step => FindPeriods(Period.Steps(timeline)),
            TriggerEvent.FailedStep => named
                .Where(entry => entry.Data is RolloutAttempted { Status: not null } call && HasError(call.Message))
                .Select(At),
            TriggerEvent.AcceptedCall => named
                .Where(entry => entry.Kind == RunEventKind.ForbiddenCall)
                .Where(entry => entry.Data is AdminReplied { Result: AdminResult.Accepted })
                .Select(At),
            TriggerEvent.Start => named
                .Where(entry => entry is { Name: not StartReason.First, Data: NodeStarted start }
                    && (HasError(start.Message) || (!start.Output.IsDefault && start.Output.Any(HasError))))
                .Select(At),
            TriggerEvent.Point => timeline
                .Where(entry => entry.Data is KilledAtPoint kill && trigger.HasName(kill.Point.Name))
                .Select(At),
            TriggerEvent.LeadersApart => FindLeadersApart(timeline),
            TriggerEvent.Snapshot => evidence.Snapshots,
            TriggerEvent.Log => FindLines(trigger.Line!, evidence),
            TriggerEvent.Elected => timeline
                .Where(entry => !entry.Nodes.IsEmpty
                    && entry.Data is GroupLeaderSeen or RaftObserved { Change: RaftChange.LeaderElected })
                .Where(entry =>
                    trigger.HasName(entry.Data is GroupLeaderSeen seen ? $"{DataPaths.GroupPrefix}{seen.Group}" : ""))
                .Select(At),
            _ => evidence.Attempts
                .Where(attempt => attempt.Node is not null && attempt.Request.Commands.Any(trigger.HasName))
                .Select(attempt => new TriggerWindow([attempt.Node!], attempt.Invocation.Time, attempt.Completion.Time))
                .Concat(FindInStacks(trigger, evidence)),
        };

        IEnumerable<TriggerWindow> FindPeriods(ImmutableArray<Period> periods) =>
            from period in periods
            where trigger.HasName(period.Name)
            select new TriggerWindow(period.Nodes, period.Begin, period.End ?? timeline[^1].Time);

        bool HasError(string? text) => Parameters.Matches(trigger.Error, text);
    }

    public static IEnumerable<TriggerWindow> FindLeadersApart(ImmutableArray<RunEvent> timeline)
    {
        var (leaders, since) = (new Dictionary<int, string>(), (long?)null);
        foreach (var entry in timeline)
        {
            // A poll that finds no leader may only have timed out.
            if (entry is not { Data: GroupLeaderSeen seen, Nodes: [var leader] })
                continue;

            leaders[seen.Group] = leader;
            var areApart = leaders.Values.Any(other => other != leader);
            if (!areApart && since is { } begin)
                yield return new TriggerWindow([], begin, entry.Time);
            since = areApart ? since ?? entry.Time : null;
        }

        if (since is { } last)
            yield return new TriggerWindow([], last, timeline[^1].Time);
    }

    /// <summary>
    /// Returns a window for each matching node log line, one second wide because of the timestamps' precision.
    /// </summary>
    private static IEnumerable<TriggerWindow> FindLines(string pattern, RunEvidence evidence)
    {
        var regex = UserPatterns.Get(pattern);
        var lines =
            from node in evidence.Run.Nodes
            from line in evidence.Logs.ReadLines(node)
            where line.Time is not null && regex.IsMatch(line.Text)
            select (Node: node, Time: line.Time!.Value);
        return lines.Distinct()
            .Select(line => new TriggerWindow([line.Node], line.Time - Parameters.ToNanoseconds(1), line.Time));
    }

    /// <summary>
    /// Finds matching requests in crash stack traces, since the history omits those of setups, probes and programs.
    /// </summary>
    private static IEnumerable<TriggerWindow> FindInStacks(IssueTrigger trigger, RunEvidence evidence) =>
        from stop in evidence.GetOrCreate(() => NodeStops.Of(evidence.Run).ToList())
        where stop.Error.Handlers.Any(handler =>
            trigger.Name.Any(name => FileSystemName.MatchesSimpleExpression(name, handler, ignoreCase: true)))
        select At(stop.Event);

    private static TriggerWindow At(RunEvent entry) => new(entry.Nodes, entry.Time, entry.Time);

    /// <summary>
    /// Finds snapshot installs in the timeline and in node logs, since polling misses those followed by an immediate
    /// halt.
    /// </summary>
    public static IEnumerable<TriggerWindow> FindSnapshots(RunEvidence evidence) => evidence.Run.Timeline
        .Where(entry => entry.Data is SnapshotInstalled or RaftObserved { Change: RaftChange.SnapshotInstalled })
        .Select(entry => At(entry) with { Begin = entry.Time - CauseFinder.LogPrecision })
        .Concat(
            from node in evidence.Run.Nodes
            from snapshot in evidence.Logs.FindRestoredSnapshots(node)
            select new TriggerWindow([node], snapshot.Begin, snapshot.End));
}
