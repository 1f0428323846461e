using System.Text;
using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;
using Google.Protobuf;

namespace Elastickv.Node.Shards;

/// <summary>
/// Applies transaction steps in one Raft group. Validation is optimistic: the rows read must be unchanged. A
/// transaction prepares in its secondary groups, then commits in its primary group in one step.
/// </summary>
internal static class ShardRules
{
    private static ReadOnlySpan<byte> PreparedKey => "!txn|prepared"u8;

    public static bool Apply(ShardStep step, MvccTransaction store) => step.Kind switch
    {
        ShardStep.Types.Kind.Commit => Commit(step.Part, store),
        ShardStep.Types.Kind.Prepare => Prepare(step.Part, store),
        ShardStep.Types.Kind.Resolve => Resolve(step.Part.Transaction, store),
        _ => Unlock(step.Part.Transaction, store, applies: step.Kind == ShardStep.Types.Kind.Apply),
    };

    /// <summary>Reads this group's prepared transaction parts, which lock their rows.</summary>
    public static PreparedParts Prepared(IStoreReader store) =>
        PreparedParts.Parser.ParseFrom(store.Get(PreparedKey, 0) ?? []);

    /// <summary>
    /// Checks that the rows a transaction read in this group are unchanged, and that none of its rows is locked.
    /// </summary>
    public static bool IsValid(ShardPart part, IStoreReader store, IRowReader rows) =>
        !Prepared(store).Parts.Any(other => Conflict(part, other))
        && !part.Reads.Any(read => RowChanges.Exist(rows, read.Key.Span, read.IsPrefix, part.ReadTimestamp));

    public static bool Conflict(ShardPart one, ShardPart other) => WritesInto(one, other) || WritesInto(other, one);

    private static bool WritesInto(ShardPart writer, ShardPart other) => writer.Writes.Any(write =>
        other.Writes.Any(theirs => theirs.Key == write.Key)
        || other.Reads.Any(read => read.IsPrefix ? write.Key.Span.StartsWith(read.Key.Span) : read.Key == write.Key));

    private static bool Commit(ShardPart part, MvccTransaction store)
    {
        var isShared = part.Transaction.Length > 0;
        if (!IsValid(part, store, store.Rows) || (isShared && store.Get(DecisionKey(part.Transaction), 0) is not null))
            return false;
        if (isShared)
            store.Put(DecisionKey(part.Transaction), [1]);
        Write(part, store);
        return true;
    }

    private static bool Prepare(ShardPart part, MvccTransaction store)
    {
        if (!IsValid(part, store, store.Rows))
            return false;
        var prepared = Prepared(store);
        prepared.Parts.Add(part);
        store.Put(PreparedKey, prepared.ToByteArray());
        return true;
    }

    private static bool Resolve(string transaction, MvccTransaction store)
    {
        if (store.Get(DecisionKey(transaction), 0) is [var decision])
            return decision == 1;
        store.Put(DecisionKey(transaction), [0]);
        return false;
    }

    private static bool Unlock(string transaction, MvccTransaction store, bool applies)
    {
        var prepared = Prepared(store);
        if (prepared.Parts.FirstOrDefault(part => part.Transaction == transaction) is not { } found)
            return true;
        prepared.Parts.Remove(found);
        store.Put(PreparedKey, prepared.ToByteArray());
        if (applies)
            Write(found, store);
        return true;
    }

    private static void Write(ShardPart part, MvccTransaction store)
    {
        foreach (var write in part.Writes)
        {
            if (write.HasValue)
                store.Put(write.Key.Span, write.Value.Span, write.ExpireAt);
            else
                store.Delete(write.Key.Span);
        }
    }

    private static byte[] DecisionKey(string transaction) => Encoding.ASCII.GetBytes($"!txn|decision|{transaction}");
}
