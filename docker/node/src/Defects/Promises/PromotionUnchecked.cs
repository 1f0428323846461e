using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class PromotionUnchecked() : Defect("promotion-unchecked", "D-41")
{
    public override string Summary => "A learner is promoted although it lacks the entries that the caller requires.";

    public override Detector FoundBy => new("rollout-guards", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Group = group => new Lenient(group) };

    private sealed class Lenient(IConsensus group) : ConsensusDecorator(group)
    {
        public override Task<ulong> ChangeMembershipAsync(
            MembershipChange change, CancellationToken cancellationToken) =>
            base.ChangeMembershipAsync(change with { LeastReplicated = 0 }, cancellationToken);
    }
}
