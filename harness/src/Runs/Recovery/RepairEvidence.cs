using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Saves a node's sidecar or disk for the checkers before a repair can hide a bug. Skips files that a fault has
/// damaged.
/// </summary>
internal sealed class RepairEvidence(IClusterControl control, Timeline timeline)
{
    /// <summary>The maximum number of pre-repair captures, each of which may be as large as a node's disk.</summary>
    private const int MaxCaptures = 20, MaxExitsOfNode = 3;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Each node's last removed or replaced sidecar, kept until its epochs are compared with the leader's writer
    /// registry.
    /// </summary>
    private readonly ConcurrentDictionary<SupervisedNode, SidecarObserved> _taken = new();

    private readonly ConcurrentDictionary<string, int> _captures = new(StringComparer.Ordinal);

    public async Task KeepSidecarAsync(SupervisedNode node, byte[]? content, CancellationToken cancellationToken)
    {
        _taken.TryRemove(node, out _);
        if (content is null || !node.HasUntamperedFiles)
            return;
        if (SidecarContent.Parse(content) is { } sidecar)
            _taken[node] = SidecarObserved.Of(node.Status.RaftId, sidecar);
        var snapshot = await DataFile.FindSnapshotIndexAsync(node.Node, cancellationToken);
        var kept = new SidecarKept(Encoding.UTF8.GetString(content), snapshot);
        timeline.RecordData(RunEventKind.Note, SidecarKept.Note, [node.Node.Id], kept);
    }

    /// <summary>
    /// Records the nonce epochs in a node's saved sidecar and in the leader's writer registry, if a leader answers.
    /// Call this before the node restarts and registers higher epochs.
    /// </summary>
    public async Task KeepEpochsAsync(SupervisedNode node, CancellationToken cancellationToken)
    {
        try
        {
            if (_taken.TryRemove(node, out var own)
                && await control.FindLeaderAsync(TimeSpan.Zero, cancellationToken) is { } leader
                && await control.ResyncSidecarAsync(leader, own.RaftId, RequestTimeout, cancellationToken) is { } known)
            {
                var epochs = new EpochsKept(own.Epochs, known.WriterRegistryForCaller.ToImmutableSortedDictionary());
                timeline.RecordData(RunEventKind.Note, EpochsKept.Note, [node.Node.Id], epochs);
            }
        }
        catch (GrpcException)
        {
            // The repair does not depend on it.
        }
    }

    /// <summary>Captures a stopped node before a repair.</summary>
    public Task KeepDiskAsync(SupervisedNode node) => CaptureAsync(node, "before_repair", MaxCaptures);

    /// <summary>Captures a node that stopped unexpectedly: its next start may erase the cause.</summary>
    public Task KeepExitAsync(SupervisedNode node) => node is { NeedsCapture: true, Node.State: NodeState.Stopped }
        ? CaptureAsync(node, $"after_exit-{node.Node.Id}", MaxExitsOfNode)
        : Task.CompletedTask;

    /// <summary>
    /// Captures a node's disk, unless a fault tampered with it or the node is joining and has no snapshot yet.
    /// </summary>
    private async Task CaptureAsync(SupervisedNode node, string prefix, int limit)
    {
        node.NeedsCapture = false;
        var isEmpty = node.Status.Membership == Membership.Joining
            && await DataFile.FindSnapshotIndexAsync(node.Node, CancellationToken.None) == 0;
        if (isEmpty || !node.HasUntamperedFiles)
            return;
        var number = _captures.AddOrUpdate(prefix, 1, (_, count) => count + 1);
        var label = string.Create(CultureInfo.InvariantCulture, $"{prefix}-{number}");
        if (number > limit)
        {
            Miss(RunNote.CaptureSkipped, $"only the first {limit} such disks are kept");
            return;
        }

        try
        {
            var image = await node.Node.CaptureAsync(label, CancellationToken.None);
            timeline.Record(RunEventKind.Capture, label, [node.Node.Id], CaptureText.Of(image));
        }
        catch (Exception failure)
            when (failure is IOException or InvalidDataException or HttpRequestException or EngineException)
        {
            Miss(RunNote.CaptureGivenUp, failure.Message);
        }

        void Miss(string note, string reason) =>
            timeline.RecordData(RunEventKind.Note, note, [node.Node.Id], new CaptureMissed(label, reason));
    }
}
