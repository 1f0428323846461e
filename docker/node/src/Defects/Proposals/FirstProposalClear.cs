using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Proposals;

internal sealed class FirstProposalClear() : Defect("first-proposal-clear", "D-49")
{
    public override string Summary =>
        "The write barrier opens too early, so the first proposal after the Raft cutover is cleartext.";

    public override Detector FoundBy => new("rollout-quiet", "refusals");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Append = (append, cipher) => cipher is null ? append : new Hasty(append, cipher).Append };

    private sealed class Hasty(Func<ReadOnlyMemory<byte>, ProposalResult> append, NodeCipher cipher)
    {
        private bool _hasSealed = cipher.AtStart.RaftEnvelopeCutoverIndex != 0;

        public ProposalResult Append(ReadOnlyMemory<byte> data)
        {
            var isFirst = cipher.IsActive && !_hasSealed;
            _hasSealed |= isFirst;
            return append(isFirst ? ProposedData.InClear(data, cipher) : data);
        }
    }
}
