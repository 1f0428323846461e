using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects.Groups;

internal sealed class CrossShardTorn() : Defect("cross-shard-torn", "D-46")
{
    public override string Summary =>
        "Recovery does the opposite of what the primary group decided for a prepared cross-shard transaction.";

    public override Detector FoundBy => new("coordinator-killed", "dynamodb");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Shard = shard => new InvertsDecision(shard) };

    private sealed class InvertsDecision(IShard shard) : ShardDecorator(shard)
    {
        public override async Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken) =>
            await base.ProposeAsync(step, cancellationToken) != (step.Kind == ShardStep.Types.Kind.Resolve);
    }
}
