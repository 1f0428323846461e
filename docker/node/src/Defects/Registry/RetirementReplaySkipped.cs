using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Registry;

internal sealed class RetirementReplaySkipped() : Defect("retirement-replay-skipped", "D-131")
{
    public override string Summary =>
        "A start skips a retirement that its sidecar already has, so a store that lost it keeps the key's writers.";

    public override Detector FoundBy => new("power-loss-each-operation", "writer-registry");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Payloads)];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Payloads = (apply, cipher) => Wrap(seams.Payloads(apply, cipher), cipher) };

    private static PayloadApplier Wrap(PayloadApplier apply, NodeCipher? cipher) => (index, payload, batch) =>
    {
        if (index > cipher?.Sidecar.RaftAppliedIndex
            || payload.Span is not [(byte)Opcode.Rotation, _, (byte)RotationSubtag.RetireDek, ..])
        {
            return apply(index, payload, batch);
        }

        SidecarRow.Write(batch, index, cipher!.Sidecar);
        return null;
    };
}
