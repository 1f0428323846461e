using System.Collections.Concurrent;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Captures the disks of nodes that a fault keeps down. A failed or late capture is recorded without ending the run,
/// and delays healing by at most <see cref="Grace"/>.
/// </summary>
internal sealed class CaptureDriver(FaultDriver faults, ICluster cluster, Timeline timeline, TimeProvider time) : IDisposable
{
    /// <summary>
    /// How long healing waits for a running capture, which takes 0.5 to 10 s depending on load. It is generous because
    /// an abandoned capture gives an inconclusive finding.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<string, CaptureWindow> _windows = new(StringComparer.Ordinal);

    /// <summary>Captures the disks of an active fault's targets.</summary>
    /// <param name="begun">Called once the capture has started, so that healing will wait for it.</param>
    public async Task TakeAsync(CaptureStep step, Action begun)
    {
        var nodes = cluster.Nodes.Where(node => faults.HurtNow(step.Fault).Contains(node.Id)).ToList();
        if (nodes.Count == 0)
            Skip(step.Label, [], $"{step.Fault} affects no node");
        else if (WindowOf(step.Fault).TryBegin(givenUp => Task.WhenAll(nodes.Select(node => TakeAsync(step, node, givenUp))), out var running))
        {
            begun();
            await running;
        }
        else
        {
            nodes.ForEach(node => GiveUp(step.Label, node, $"{step.Fault} ended before the capture could start"));
        }
    }

    /// <summary>
    /// Finishes or cancels a fault's captures. Call this before healing, so that no node starts while its disk is read.
    /// </summary>
    public Task CloseAsync(string fault, CancellationToken abandon) => WindowOf(fault).CloseAsync(Grace, time, abandon);

    public void Dispose()
    {
        foreach (var window in _windows.Values)
            window.Dispose();
    }

    private CaptureWindow WindowOf(string fault) => _windows.GetOrAdd(fault, _ => new CaptureWindow());

    /// <summary>
    /// Pauses a running node and captures its disk, unless a fault controls its process. Returns whether the capture
    /// succeeded.
    /// </summary>
    internal async Task<bool> TakePausedAsync(string label, INode node, CancellationToken givenUp)
    {
        if (node.State != NodeState.Running || faults.Budget?.TryBeginCapture(node.Id) == false)
        {
            Skip(label, [node.Id], "another fault had stopped the node");
            return false;
        }

        try
        {
            await node.PauseAsync(CancellationToken.None);
            return await CopyAsync(label, node, givenUp);
        }
        finally
        {
            await node.ResumeAsync(CancellationToken.None);
            faults.Budget?.EndCapture(node.Id);
        }
    }

    /// <summary>
    /// Copies one node's disk. If the fault makes the node lag without stopping it, the node is paused first.
    /// </summary>
    private Task<bool> TakeAsync(CaptureStep step, INode node, CancellationToken givenUp) =>
        faults.Find(step.Fault) is { StopsNodes: false, ForcesSnapshot: true }
            ? TakePausedAsync(step.Label, node, givenUp)
            : CopyAsync(step.Label, node, givenUp);

    private async Task<bool> CopyAsync(string label, INode node, CancellationToken givenUp)
    {
        if (node.State == NodeState.Running)
        {
            Skip(label, [node.Id], "the node was still running");
            return false;
        }

        try
        {
            var image = await node.CaptureAsync(label, givenUp);
            timeline.Record(RunEventKind.Capture, label, [node.Id], CaptureText.Of(image));
            foreach (var unseen in image.Unseen)
                timeline.RecordData(RunEventKind.Note, RunNote.CaptureIncomplete, [node.Id], new CaptureMissed(label, unseen));
            return true;
        }
        catch (OperationCanceledException) when (givenUp.IsCancellationRequested)
        {
            GiveUp(label, node, "the capture was still running when the fault had to end");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or InvalidDataException or HttpRequestException or EngineException)
        {
            GiveUp(label, node, exception.Message);
        }

        return false;
    }

    private void Skip(string label, ImmutableArray<string> nodes, string reason) =>
        timeline.RecordData(RunEventKind.Note, RunNote.CaptureSkipped, nodes, new CaptureMissed(label, reason));

    private void GiveUp(string label, INode node, string reason) =>
        timeline.RecordData(RunEventKind.Note, RunNote.CaptureGivenUp, [node.Id], new CaptureMissed(label, reason));
}
