using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Waits until every running node is registered as a writer under the active keys with its current epoch, and records
/// the result for the disk checks. Registration runs in the background and may need retries (spec §5.4 c).
/// </summary>
internal sealed class WriterRegistrations(
    ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    /// <summary>The registration timeout: three 5 s attempts plus a margin.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(17);
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <param name="behind">The nodes that failed to catch up, which are not waited for.</param>
    public async Task WaitAsync(ImmutableArray<string> behind, CancellationToken cancellationToken)
    {
        var start = time.GetTimestamp();
        var registered = ImmutableArray.CreateBuilder<string>();
        foreach (var node in cluster.Nodes.Where(node => node.State == NodeState.Running && !behind.Contains(node.Id)))
        {
            using var wait = timeline.Waits.Begin($"{node.Id} to be registered as a writer");
            var left = Limit - time.GetElapsedTime(start);
            var answer = await Repeat.UntilAsync(stop => IsRegisteredAsync(node, stop), known => known != false, Pause, left > TimeSpan.Zero ? left : TimeSpan.Zero, time, cancellationToken);
            if (answer == true)
                registered.Add(node.Id);
            else if (answer == false)
                timeline.Record(
                    RunEventKind.Note,
                    RunNote.NotRegistered,
                    [node.Id],
                    $"after {Limit.TotalSeconds:0} s the leader's writer registry does not list it with its current "
                    + "epoch");
        }

        if (control.LacksRegistry)
            timeline.Record(RunEventKind.Note, RunNote.RegistryNotReported);
        else if (registered.Count > 0)
            timeline.Record(
                RunEventKind.Note,
                RunNote.WritersRegistered,
                registered.ToImmutable(),
                string.Create(CultureInfo.InvariantCulture, $"after {time.GetElapsedTime(start).TotalSeconds:0.0} s"));
    }

    /// <summary>
    /// Checks whether the leader lists the node as a writer. Returns null if no leader can tell, or if the node is
    /// unlisted while encryption is off.
    /// </summary>
    private async Task<bool?> IsRegisteredAsync(INode node, CancellationToken cancellationToken)
    {
        if (await control.FindLeaderAsync(LeaderLimit, cancellationToken) is not { } leader)
            return null;
        try
        {
            if (await control.IsRegisteredAsync(leader, node, RequestTimeout, cancellationToken))
                return true;
            var state = await control.GetSidecarStateAsync(leader, RequestTimeout, cancellationToken);
            return state.StorageEnvelopeActive || state.RaftEnvelopeCutoverIndex != 0 ? false : null;
        }
        catch (GrpcException exception)
        {
            return exception.Status is GrpcStatus.Unavailable or GrpcStatus.DeadlineExceeded ? false : null;
        }
    }
}
