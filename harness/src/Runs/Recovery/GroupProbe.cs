using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Workers;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Checks after healing that every Raft group accepts a write, and records only failures. The workload's liveness probe
/// does not suffice, since it stops at the first success in any group.
/// </summary>
internal sealed class GroupProbe(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan GatherTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (cluster.Groups == 1)
            return;
        var refused = await FindRefusingAsync(cancellationToken);
        if (refused.IsEmpty)
            return;

        // A node that needs one leader for all groups has another bug than one whose group is stuck.
        var leaders = new GroupLeaders(cluster, control);
        var found = await leaders.FindAsync(cancellationToken);
        var areApart = !found.Contains(null) && found.Distinct().Count() > 1;
        if (areApart
            && await Repeat.UntilAsync(leaders.TryGatherAsync, Pause, GatherTimeout, time, cancellationToken)
            && (await FindRefusingAsync(cancellationToken)).IsEmpty)
        {
            Record(new GroupsProbed(refused, ServedTogether: true));
        }
        else
        {
            Record(new GroupsUnavailable(refused, LivenessProbe.Limit.TotalSeconds));
        }
    }

    private void Record(EventData data) => timeline.RecordData(RunEventKind.Note, "group-probe", [], data);

    private async Task<ImmutableArray<int>> FindRefusingAsync(CancellationToken cancellationToken)
    {
        var groups = Enumerable.Range(1, cluster.Groups).ToList();
        var served = await Task.WhenAll(groups.Select(group => Repeat.UntilAsync(
            stop => TryWriteAsync(group, stop), Pause, LivenessProbe.Limit, time, cancellationToken)));
        return [.. groups.Where(group => !served[group - 1])];
    }

    /// <summary>Writes to a group through the default group's leader.</summary>
    private async Task<bool> TryWriteAsync(int group, CancellationToken cancellationToken) =>
        await control.FindLeaderAsync(TimeSpan.Zero, cancellationToken) is { } leader
        && await control.TryWriteAsync(leader, group, WriteTimeout, cancellationToken);
}
