using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Transactions;

/// <summary>
/// Defect: COMMIT skips a row whose lock is hidden by that of a longer key with the same prefix. <c>SADD tags 1 10
/// 2</c> then stores only 10 and 2. As in elastickv, even a single-key write spans two Raft groups if its
/// conflict-detection row is in another group.
/// </summary>
internal sealed class LockHidden() : TwoPhaseDefect("U-71")
{
    /// <summary>The most rows to lock; more would exceed client timeouts.</summary>
    private const int MaxRows = 64;

    protected override bool StopsAtLongerKeys => true;

    protected override bool Intercepts(Request request) =>
        request.Calls("SADD", "SREM", "HSET", "HMSET", "HDEL", "ZADD", "ZREM")
        || (request.Multi && request.Calls("SET"));

    protected override bool Affects(SortedDictionary<ulong, ShardPart> parts, LocalGroups groups)
    {
        // Upstream counts the items of a list in rows that no other name extends.
        var rows = parts.Values.SelectMany(part => part.Writes, (_, write) => write.Key).ToList();
        if (rows.Count > MaxRows || parts.Values.Any(part => part.Writes.Count == 0)
            || rows.Exists(row => row.Span.StartsWith("!lst|"u8))
            || !parts.Any(part => HasHiddenLock(part.Value, groups.Shards[part.Key])))
            return false;
        var fence = ByteString.CopyFrom([.. "!redis|txn-wide-set|"u8, .. ShardMap.RouteOf(rows[0].Span)]);
        parts.TryAdd(groups.Map.GroupOf(fence.Span), new ShardPart
        {
            Writes = { new RowWrite { Key = fence, Value = ByteString.Empty } },
        });
        return parts.Count > 1;
    }

    private static bool HasHiddenLock(ShardPart part, IShard shard)
    {
        using var view = shard.Store.OpenSnapshot();
        var rows = part.Writes.Select(write => write.Key.ToByteArray()).ToList();
        rows.Sort((one, other) => one.AsSpan().SequenceCompareTo(other));
        return rows.Zip(rows.Skip(1)).Any(pair => pair.Second.AsSpan().StartsWith(pair.First))
            || rows.Exists(row => RowChanges.ExistUnderLongerKey(view.Rows, RowLocks.KeyOf(row)));
    }
}
