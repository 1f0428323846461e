using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A forwarding <c>IShard</c> whose members defects override.</summary>
internal abstract class ShardDecorator(IShard shard) : IShard
{
    public ulong Id => shard.Id;

    public MvccStore Store => shard.Store;

    public bool LeadsHere => shard.LeadsHere;

    public virtual Task FenceAsync(CancellationToken cancellationToken) => shard.FenceAsync(cancellationToken);

    public virtual Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken) =>
        shard.ProposeAsync(step, cancellationToken);
}
