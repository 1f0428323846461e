using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

internal sealed class FaultEvidence(Timeline timeline) : IFaultEvidence
{
    public void Forbidden(INode node, string call, GrpcException? refusal) =>
        timeline.RecordData(RunEventKind.ForbiddenCall, call, [node.Id], refusal switch
        {
            null => new AdminReplied(AdminResult.Accepted),
            { Status: GrpcStatus.DeadlineExceeded or GrpcStatus.Unavailable } =>
                new AdminReplied(AdminResult.Silent) { Message = refusal.Message },
            _ => new AdminReplied(AdminResult.Refused) { Status = $"{refusal.Status}", Message = refusal.Message },
        });

    public void Harmless(INode node, string call) => timeline.RecordData(
        RunEventKind.ForbiddenCall, call, [node.Id], new AdminReplied(AdminResult.Accepted) { IsHarmless = true });

    public void SnapshotInstalled(INode node, ulong logged, ulong snapshot) =>
        timeline.RecordData(RunEventKind.Note, RunNote.SnapshotInstalled, [node.Id], new SnapshotInstalled(snapshot, logged));

    public void Captured(DiskImage image) =>
        timeline.Record(RunEventKind.Capture, image.Label, [image.Node], CaptureText.Of(image));

    public void Observed(string fault, INode node, EventData measurement) =>
        timeline.RecordData(EffectObserved.Kind, fault, [node.Id], measurement);
}
