using System.Net;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Polls <c>GetSidecarState</c> concurrently on every node and Raft group port while a rollout step changes the keys.
/// </summary>
internal sealed class StateReaders(ICluster cluster, Timeline timeline, TimeProvider time)
{
    private const int ReadersPerNode = 3;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2), Pause = TimeSpan.FromMilliseconds(10);

    /// <summary>How long polling continues after a step ends, since followers apply it later than the leader.</summary>
    private static readonly TimeSpan Afterwards = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The maximum polling time during a step, so that the readers do not delay one that is already slow.
    /// </summary>
    private static readonly TimeSpan LongestStep = TimeSpan.FromSeconds(1);

    private volatile TaskCompletionSource _nextStep = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _activeUntil;

    public async Task WatchAsync(CancellationToken stop)
    {
        timeline.Recorded += NoteStep;
        try
        {
            await Task.WhenAll(
                from node in cluster.Nodes
                from reader in Enumerable.Range(0, Math.Max(ReadersPerNode, node.GroupAdmins.Count))
                select ReadAsync(node, node.GroupAdmins[reader % node.GroupAdmins.Count], stop));
        }
        finally
        {
            timeline.Recorded -= NoteStep;
        }
    }

    private void NoteStep(RunEvent happened)
    {
        if (happened.Kind is not (RunEventKind.RolloutBegin or RunEventKind.RolloutEnd))
            return;
        var span = happened.Kind == RunEventKind.RolloutBegin ? LongestStep : Afterwards;
        Volatile.Write(ref _activeUntil, time.GetTimestamp() + (long)(span.TotalSeconds * time.TimestampFrequency));
        var waiting = _nextStep;
        _nextStep = new(TaskCreationOptions.RunContinuationsAsynchronously);
        waiting.SetResult();
    }

    private async Task ReadAsync(INode node, IPEndPoint port, CancellationToken stop)
    {
        var admin = new EncryptionAdmin(port);
        var trail = new StateTrail();
        while (true)
        {
            var nextStep = _nextStep.Task;
            if (time.GetTimestamp() > Volatile.Read(ref _activeUntil))
                await nextStep.WaitAsync(stop);
            try
            {
                foreach (var reply in trail.Add(await admin.GetSidecarStateAsync(Timeout, stop)))
                    timeline.RecordData(RunEventKind.Note, "state-read", [node.Id], reply);
            }
            catch (GrpcException)
            {
                // A node without keys may have no state to report.
                await Task.Delay(Pause, time, stop);
            }
        }
    }
}
