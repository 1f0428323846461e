using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Disks.Leftovers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>Handles the restart of a node that killed itself at an instrumentation point.</summary>
internal sealed class PointRecovery(Timeline timeline)
{
    private readonly ConcurrentDictionary<string, NodeExit> _handled = new(StringComparer.Ordinal);
    private int _captures;

    /// <summary>Captures a running node's disk under a label; null before the plan begins.</summary>
    public Func<string, INode, CancellationToken, Task>? Capture { get; set; }

    /// <summary>Checks whether an exit was a self-kill at an armed point. Any other exit is still a finding.</summary>
    public static bool IsKill(INode node, NodeExit? exit) => node.Points?.Table.FindKill(exit) is not null;

    /// <summary>
    /// Records that a node killed itself at a crash point, then cuts power and arms a second crash if requested.
    /// Returns the crash's settings, or null if there was no new crash.
    /// </summary>
    public async Task<PointKill?> BeforeStartAsync(INode node, CancellationToken cancellationToken)
    {
        if (node is not { State: NodeState.Stopped, LastExit: { } exit, Points: { Kill: { } kill } points }
            || points.Table.FindKill(exit) is not { } point
            || ReferenceEquals(_handled.GetValueOrDefault(node.Id), exit))
            return null;
        _handled[node.Id] = exit;
        var isFirst = kill.Fired is null;
        var powerLost = isFirst && kill.CutsPower && await node.CutPowerAsync(cancellationToken);
        var temporary = (await node.ListDataFilesAsync(cancellationToken))
            .Select(file => TemporaryPath.Find(file.Path)?.Path).OfType<string>().Distinct(StringComparer.Ordinal);
        timeline.RecordData(
            RunEventKind.Note,
            KilledAtPoint.Note,
            [node.Id],
            new KilledAtPoint(point.Site) { InRecovery = !isFirst, PowerLost = powerLost, Temporary = [.. temporary] });
        await points.ArmKillAsync(isFirst ? kill.Then : [], hit: 1, cancellationToken);
        await points.TakeDiskCallsAsync(cancellationToken);
        kill.Fired ??= point;
        return kill;
    }

    public async Task AfterStartAsync(INode node, PointKill kill, CancellationToken cancellationToken)
    {
        // The next fault may have armed its own kill meanwhile.
        if (node.Points!.Kill == kill)
            await node.Points!.DisarmKillAsync(cancellationToken);
        await RecordDiskCallsAsync(node, DiskCallsExecuted.Recovery, cancellationToken);
    }

    /// <summary>Captures a recovered node's disk before a snapshot from the leader replaces it.</summary>
    public Task CaptureAsync(INode node, CancellationToken cancellationToken) =>
        Capture?.Invoke($"recovery-{Interlocked.Increment(ref _captures)}", node, cancellationToken)
            ?? Task.CompletedTask;

    /// <summary>Records the disk calls that an instrumented node has executed since they were last collected.</summary>
    public async Task RecordDiskCallsAsync(INode node, string during, CancellationToken cancellationToken)
    {
        if (node.Points is not { } points)
            return;
        var calls = (await points.TakeDiskCallsAsync(cancellationToken)).Select(point => point.Site.Name);
        timeline.RecordData(
            RunEventKind.Note, DiskCallsExecuted.Note, [node.Id], new DiskCallsExecuted(during, [.. calls]));
    }
}
