using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Captures the disks on which the result of a rewrite, a rewrap or a retirement is checked.</summary>
internal sealed class KeyOperationCaptures(FaultDriver faults, CaptureDriver captures, ClusterWaits waits)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly HashSet<string> _captured = new(StringComparer.Ordinal);
    private int _operations;

    /// <summary>Records the newest sidecar before a step that removes wrapped keys from it.</summary>
    public async Task ListKeysAsync(RolloutStep step, CancellationToken stop)
    {
        if (PromiseOf(step.Action) is not (KeyPromise.Retired or KeyPromise.Rewrapped))
            return;
        var sidecars = await Task.WhenAll(faults.Scene.Cluster.Nodes.Select(node => node.ReadSidecarAsync(stop)));
        if (sidecars.MaxBy(content => SidecarContent.Parse(content)?.RaftAppliedIndex) is not { } newest)
            return;
        var listed = new KeysListed(Encoding.UTF8.GetString(newest)) { Retires = step.RetiredKey };
        faults.Timeline.RecordData(RunEventKind.Note, KeysListed.Note, [], listed);
    }

    /// <summary>
    /// Captures disks after a completed key operation: all available nodes the first time, and one node for repeats,
    /// since every checker reads each capture.
    /// </summary>
    public async Task TakeAsync(RolloutStep step, CancellationToken stop)
    {
        if (PromiseOf(step.Action) is not { } promise)
            return;
        var (nodes, time) = (faults.Scene.Cluster.Nodes, faults.Scene.Time);
        var label = string.Create(CultureInfo.InvariantCulture, $"after-{step.Action}-{++_operations}");
        var (start, taken) = (time.GetTimestamp(), new List<string>());
        var committed = await waits.CommittedAsync(stop);
        var wanted = _captured.Contains(step.Action) ? 1 : nodes.Count;
        for (var turn = 0; turn < nodes.Count && taken.Count < wanted; turn++)
        {
            var node = nodes[(_operations + turn) % nodes.Count];

            // An older snapshot can bring old rows back, so confirm the rewrite both before and after the capture.
            if (!faults.IsHeldDown(node.Id) && await HasAppliedAsync(node, committed, stop)
                && await ConfirmsRewriteAsync(node, promise, stop)
                && await captures.TakePausedAsync(label, node, stop)
                && await ConfirmsRewriteAsync(node, promise, stop))
            {
                taken.Add(node.Id);
                _captured.Add(step.Action);
            }
        }

        var captured = new KeyOperationCaptured(promise, label, time.GetElapsedTime(start).TotalSeconds)
        {
            Key = step.RetiredKey,
        };
        faults.Timeline.RecordData(RunEventKind.Note, step.Action, [.. taken], captured);
    }

    private static KeyPromise? PromiseOf(string action) => action switch
    {
        RolloutAction.RewriteValues => KeyPromise.Rewritten,
        RolloutAction.RewrapKeys => KeyPromise.Rewrapped,
        RolloutAction.RetireStorage or RolloutAction.RetireRaft => KeyPromise.Retired,
        _ => null,
    };

    private async Task<bool> HasAppliedAsync(INode node, ulong? index, CancellationToken stop) =>
        faults.Scene.Keeper.IsBack(node) && await Repeat.UntilAsync(
            async token => (await faults.Scene.Control.FindPositionAsync(node, RequestTimeout, token))?.Applied >= index,
            PollInterval, RequestTimeout, faults.Scene.Time, stop);

    private async Task<bool> ConfirmsRewriteAsync(INode node, KeyPromise promise, CancellationToken stop)
    {
        try
        {
            return promise != KeyPromise.Rewritten
                || (await faults.Scene.Control.RewriteAsync(node, RequestTimeout, stop)).Finished;
        }
        catch (GrpcException)
        {
            return false;
        }
    }
}
