using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects.Upstream.Leaders;

internal sealed class OneLeaderRequired() : Defect("one-leader-required", "U-23")
{
    public override string Summary =>
        "With several Raft groups, clients are served only while one node leads all of them.";

    public override Detector FoundBy => new("leaders-apart", "shards");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Shard = shard => new LocalOnly(shard) };

    private sealed class LocalOnly(IShard shard) : ShardDecorator(shard)
    {
        public override Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken) => LeadsHere
            ? base.ProposeAsync(step, cancellationToken)
            : throw new NotLeaderException("etcd raft engine is not leader", mayHaveHappened: false);
    }
}
