using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Waits until every running node is registered as a writer under the active keys, in its present epoch. Nodes see to that behind the back of clients, and one that has just come
/// back, or whose link was just mended, may need several attempts (spec §5.4 c). Who came up and who did not is put on record, for the disks to be judged by.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class WriterRegistrations(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    /// <summary>Three attempts of 5 s, and a little more, so that there is no doubt about one that fails.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(17);
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan AskLimit = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <param name="behind">Nodes that are behind their leader for good, and so cannot know whether they are registered: nobody waits for them.</param>
    /// <param name="cancellationToken">Gives up.</param>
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
            timeline.Record(RunEventKind.Note, RunNote.WritersRegistered, registered.ToImmutable(), string.Create(CultureInfo.InvariantCulture, $"after {time.GetElapsedTime(start).TotalSeconds:0.0} s"));
    }

    /// <summary>Whether the leader knows the node as a writer; null if none can tell, or no envelope is on.</summary>
    private async Task<bool?> IsRegisteredAsync(INode node, CancellationToken cancellationToken)
    {
        if (await control.FindLeaderAsync(LeaderLimit, cancellationToken) is not { } leader)
            return null;
        try
        {
            if (await control.IsRegisteredAsync(leader, node, AskLimit, cancellationToken))
                return true;
            var state = await control.GetSidecarStateAsync(leader, AskLimit, cancellationToken);
            return state.StorageEnvelopeActive || state.RaftEnvelopeCutoverIndex != 0 ? false : null;
        }
        catch (GrpcException exception)
        {
            return exception.Status is GrpcStatus.Unavailable or GrpcStatus.DeadlineExceeded ? false : null;
        }
    }
}
