using Elastickv.Node.Consensus;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Shards;

namespace Elastickv.Node.Defects.Groups;

/// <summary>
/// Defect: a coordinator treats an indeterminate commit of the primary group as failed, and rolls back the other
/// groups.
/// </summary>
internal sealed class UnknownCommitAborted() : Plantable("unknown-commit-aborted")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { Shard = shard => new AssumesRefusal(shard) };

    private sealed class AssumesRefusal(IShard shard) : ShardDecorator(shard)
    {
        public override async Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken)
        {
            try
            {
                return await base.ProposeAsync(step, cancellationToken);
            }
            catch (NotLeaderException) when (step is { Kind: ShardStep.Types.Kind.Commit, Part.Transaction: not "" })
            {
                return false;
            }
        }
    }
}
