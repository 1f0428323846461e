using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class CutoverOffByOne() : Defect("cutover-off-by-one", "D-48")
{
    public override string Summary => "The first encrypted entry after the Raft cutover is treated as cleartext.";

    public override Detector FoundBy => new("rollout-quiet", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Late(parts) };

    private sealed class Late(CipherParts parts) : NodeCipher(parts)
    {
        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload) =>
            index == Sidecar.RaftEnvelopeCutoverIndex + 1 ? payload : base.Open(index, payload);
    }
}
