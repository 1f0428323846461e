using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class NewLeaderClear() : Defect("new-leader-clear", "H-01")
{
    public override string Summary =>
        "Only the node that proposed the Raft cutover encrypts its proposals; the next leader proposes cleartext.";

    public override Detector FoundBy => new("new-leader-after-cutover", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Append = (append, cipher) => cipher is null ? append : new Wrap(append, cipher).Append };

    private sealed class Wrap(Func<ReadOnlyMemory<byte>, ProposalResult> append, NodeCipher cipher)
    {
        private bool _isInstalled = cipher.AtStart.RaftEnvelopeCutoverIndex != 0;

        public ProposalResult Append(ReadOnlyMemory<byte> data)
        {
            _isInstalled |= ProposedData.IsRaftCutover(data, cipher);
            return append(_isInstalled ? data : ProposedData.InClear(data, cipher));
        }
    }
}
