using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: key changes trust the node's own belief that it leads.</summary>
internal sealed class LeaderTrusted() : Plantable("leader-trusted")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { Confirming = group => new Trusting(group) } };

    private sealed class Trusting(IConsensus group) : ConsensusDecorator(group)
    {
        public override Task<ulong> ReadFenceAsync(CancellationToken cancellationToken) =>
            Status.IsLeader ? Task.FromResult(Status.AppliedIndex) : base.ReadFenceAsync(cancellationToken);
    }
}
