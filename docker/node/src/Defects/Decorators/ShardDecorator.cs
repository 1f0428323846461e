using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>A group that does what another does, for defects to change a part of that.</summary>
internal abstract class ShardDecorator(IShard shard) : IShard
{
    public ulong Id => shard.Id;

    public MvccStore Store => shard.Store;

    public bool LeadsHere => shard.LeadsHere;

    public virtual Task FenceAsync(CancellationToken cancellationToken) => shard.FenceAsync(cancellationToken);

    public virtual Task<bool> ProposeAsync(ShardStep step, CancellationToken cancellationToken) =>
        shard.ProposeAsync(step, cancellationToken);
}
