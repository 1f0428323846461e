using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class StaleMemberIndex() : Defect("stale-member-index", "D-41")
{
    public override string Summary => "A membership change answers with the configuration index that it read before.";

    public override Detector FoundBy => new("concurrent-operators", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Group = group => new ReadingEarly(group) };

    private sealed class ReadingEarly(IConsensus group) : ConsensusDecorator(group)
    {
        public override async Task<ulong> ChangeMembershipAsync(
            MembershipChange change, CancellationToken cancellationToken)
        {
            var index = Status.ConfigurationIndex;
            await base.ChangeMembershipAsync(change, cancellationToken);
            return index;
        }
    }
}
