using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: SETEX on a sorted set leaves the set's rows behind. Commands that upstream implements as scripts still see
/// the set, and popping its last member deletes the string instead.
/// </summary>
internal sealed class SetOutlivesSetex() : MisreadRows("U-91")
{
    private static ReadOnlySpan<byte> StringRows => "!redis|str|"u8;

    protected override IStoreReader Show(string command, ReadOnlySpan<byte> key, IStoreReader store) =>
        command is "ZCOUNT" or "ZSCORE" or "ZRANGEBYSCORE" or "ZREVRANGEBYSCORE" or "ZREMRANGEBYSCORE" or "ZPOPMIN"
        && HasShadowedSet(store, key)
            ? new WithoutStrings(store)
            : store;

    protected override ReadOnlyMemory<byte> Execute(ICommandExecutor executor, Request request, IStoreTransaction rows)
    {
        var view = new WriteView(rows, request.Timestamp);
        if (request.WordsOf("SETEX") is [_, var set, _, _]
            && Keyspace.TypeOf(view.Read, set.Span) == RedisType.SortedSet)
            return executor.Execute(request, new KeepingSets(rows));
        if (request.WordsOf("ZPOPMIN") is not [_, var key] || !HasShadowedSet(rows, key.Span)
            || SortedSets.Length(view.Read, key.Span) > 1)
            return base.Execute(executor, request, new DeletingAllTypes(rows));
        var reply = base.Execute(executor, request, new KeepingSets(rows));
        Strings.Remove(view, key.Span);
        return reply;
    }

    private static bool HasShadowedSet(IStoreReader store, ReadOnlySpan<byte> key) =>
        Strings.TryRead(new ReadView(store, 0), key, out _) && SortedSets.Length(new ReadView(store, 0), key) > 0;

    private sealed class WithoutStrings(IStoreReader store) : IStoreReader
    {
        public byte[]? Get(ReadOnlySpan<byte> userKey, ulong now) =>
            userKey.StartsWith(StringRows) ? null : store.Get(userKey, now);

        public IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now) =>
            store.Scan(prefix, now);
    }

    private sealed class KeepingSets(IStoreTransaction transaction) : TransactionDecorator(transaction)
    {
        public override void Delete(ReadOnlySpan<byte> userKey)
        {
            if (!userKey.StartsWith("!zs|"u8))
                base.Delete(userKey);
        }
    }

    /// <summary>A transaction that deletes a key's hidden sorted set along with its string, as upstream does.</summary>
    private sealed class DeletingAllTypes(IStoreTransaction transaction) : TransactionDecorator(transaction)
    {
        public override void Delete(ReadOnlySpan<byte> userKey)
        {
            if (userKey.StartsWith(StringRows) && HasShadowedSet(this, userKey[StringRows.Length..]))
                SortedSets.Remove(new WriteView(this, 0), userKey[StringRows.Length..]);
            base.Delete(userKey);
        }
    }
}
