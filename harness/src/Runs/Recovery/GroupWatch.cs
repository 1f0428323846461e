using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Records which node leads each of several Raft groups, and keeps all leaders on one node if asked to.
/// </summary>
internal sealed class GroupWatch(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(300);

    /// <summary>Polls the groups' leaders until cancelled. Returns immediately if there is only one group.</summary>
    public async Task WatchAsync(bool gathers, CancellationToken cancellationToken)
    {
        var groups = new GroupLeaders(cluster, control);
        var known = new string?[cluster.Groups];
        while (known.Length > 1)
        {
            foreach (var (index, leader) in (await groups.FindAsync(cancellationToken)).Index())
            {
                if (known[index] != leader?.Id)
                    timeline.RecordData(
                        RaftObserved.Kind,
                        GroupLeaderSeen.Name,
                        leader is null ? [] : [leader.Id],
                        new GroupLeaderSeen(index + 1));
                known[index] = leader?.Id;
            }

            if (gathers && known.Distinct(StringComparer.Ordinal).Count() > 1)
                await groups.TryGatherAsync(cancellationToken);
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
