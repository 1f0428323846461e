using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Writers;

namespace Elastickv.Node.Defects.Registry;

internal sealed class WriterUnregistered() : Defect("writer-unregistered", "D-120")
{
    public override string Summary =>
        "Nodes write under a new key or epoch without recording it in the writer registry.";

    public override Detector FoundBy => new("rollout-quiet", "writer-registry");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Anonymous(parts) };

    private sealed class Anonymous(CipherParts parts) : NodeCipher(parts)
    {
        public override bool MaySeal(ReadOnlySpan<byte> payload) => true;

        public override IReadOnlyList<Registration> MissingRegistrations() => [];
    }
}
