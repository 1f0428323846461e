using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class CutoverInclusive() : Defect("cutover-inclusive", "D-47")
{
    public override string Summary =>
        "Decryption starts at the Raft cutover index instead of after it, so a node that replays the cleartext marker "
        + "halts.";

    public override Detector FoundBy => new("power-loss-each-step", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Early(parts) };

    private sealed class Early(CipherParts parts) : NodeCipher(parts)
    {
        public override ReadOnlyMemory<byte> Open(ulong index, ReadOnlyMemory<byte> payload) => base.Open(index + 1, payload);
    }
}
