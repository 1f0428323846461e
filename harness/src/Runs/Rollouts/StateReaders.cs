using System.Net;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Harness.Runs.Rollouts;

/// <summary>
/// Operators who ask every node for its keys, through the port of every Raft group, while a rollout step changes them.
/// Of the replies with the same keys, only the first and the last can be wrong, so those are recorded.
/// </summary>
internal sealed class StateReaders(ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
{
    private const int ReadersPerNode = 3;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2), Pause = TimeSpan.FromMilliseconds(10);

    /// <summary>Followers apply a step after the leader has acknowledged it.</summary>
    private static readonly TimeSpan Afterwards = TimeSpan.FromMilliseconds(100);

    /// <summary>Readers that never pause must not hold up a step that is slow already.</summary>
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

    private static KeysReported Describe(SidecarStateReport state, Probe probe) =>
        new(probe.Name, state.ActiveStorageId, state.ActiveRaftId, [.. state.WrappedDeksById.Keys])
        {
            StorageEnvelope = state.StorageEnvelopeActive,
            RaftCutover = state.RaftEnvelopeCutoverIndex,
        };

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
        SidecarStateReport? last = null;
        while (true)
        {
            var nextStep = _nextStep.Task;
            if (time.GetTimestamp() > Volatile.Read(ref _activeUntil))
                await nextStep.WaitAsync(stop);
            try
            {
                var reply = await admin.GetSidecarStateAsync(Timeout, stop);
                if (last is not null && Show(last) != Show(reply))
                    await RecordAsync(node, last, reply, stop);
                last = reply;
            }
            catch (GrpcException)
            {
                // A node without keys may have no state to report.
                await Task.Delay(Pause, time, stop);
            }
        }

        static string Show(SidecarStateReport state) => Describe(state, Probes.StateInChange).Describe();
    }

    /// <summary>A reply may be ahead of the index that it names, but never behind an index that was named before.</summary>
    private async Task RecordAsync(INode node, SidecarStateReport before, SidecarStateReport after, CancellationToken stop)
    {
        var until = (await control.GetPositionAsync(node, Timeout, stop)).Logged;
        Record(before, Probes.StateAtIndex, before.LatestAppliedIndex);
        Record(after, Probes.StateInChange, before.LatestAppliedIndex);

        void Record(SidecarStateReport state, Probe probe, ulong from) => timeline.RecordData(
            RunEventKind.Note, "state-read", [node.Id], Describe(state, probe) with { From = from, Until = until });
    }
}
