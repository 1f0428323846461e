using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Lifecycle;

internal sealed class RetiredWritersKept() : Defect("retired-writers-kept", "D-131")
{
    public override string Summary => "A retirement leaves the key's writers in the registry.";

    public override Detector FoundBy => new("rewrite-and-retire", "writer-registry");

    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Payloads)];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Payloads = (apply, cipher) => Wrap(seams.Payloads(apply, cipher)) };

    private static PayloadApplier Wrap(PayloadApplier apply) => (index, payload, batch) =>
    {
        if (payload.Span is not [(byte)Opcode.Rotation, _, (byte)RotationSubtag.RetireDek, ..])
            return apply(index, payload, batch);
        var key = RotationEntry.Decode(payload.Span).DekId;
        var writers = WriterRegistry.OfDek(batch, key);
        var reply = apply(index, payload, batch);
        foreach (var writer in writers)
            WriterRegistry.Apply(batch, new Registration(key, writer.FullNodeId, writer.LastSeenEpoch));
        return reply;
    };
}
