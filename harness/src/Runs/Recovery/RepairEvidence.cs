using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Recovery;

/// <summary>
/// Keeps a node's sidecar or disk for the checkers before the suite changes it: a repair would hide a bug in it. What a
/// fault has damaged is not the node's own work, and is not kept.
/// </summary>
internal sealed class RepairEvidence(Timeline timeline)
{
    /// <summary>Each capture may take as much room as a node's disk.</summary>
    private const int MaxCaptures = 20;

    private int _captures;

    public async Task KeepSidecarAsync(SupervisedNode node, byte[]? content, CancellationToken cancellationToken)
    {
        if (content is not null && node.HasOwnFiles)
            KeepSidecar(node, content, await DataFile.FindSnapshotIndexAsync(node.Node, cancellationToken));
    }

    public void KeepSidecar(SupervisedNode node, byte[] content, ulong snapshot) => timeline.RecordData(
        RunEventKind.Note, SidecarKept.Note, [node.Node.Id],
        new SidecarKept(Encoding.UTF8.GetString(content), snapshot));

    /// <summary>Captures a stopped node. A newcomer without a snapshot may hold only the seed store.</summary>
    public async Task KeepDiskAsync(SupervisedNode node)
    {
        var isEmpty = node.Status.Membership == Membership.Joining
            && await DataFile.FindSnapshotIndexAsync(node.Node, CancellationToken.None) == 0;
        if (isEmpty || !node.HasOwnFiles)
            return;
        var number = Interlocked.Increment(ref _captures);
        var label = string.Create(CultureInfo.InvariantCulture, $"before_repair-{number}");
        if (number > MaxCaptures)
        {
            Miss(RunNote.CaptureSkipped, $"only the first {MaxCaptures} such disks are kept");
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
