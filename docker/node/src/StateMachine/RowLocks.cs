using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;
using Google.Protobuf;

namespace Elastickv.Node.StateMachine;

/// <summary>
/// The row locks of <see cref="RowTransactions"/>. A lock's value is the PREPARE request, without the mutations of
/// other rows.
/// </summary>
internal static class RowLocks
{
    public static byte[] KeyOf(ReadOnlySpan<byte> row) => [.. "!txn|lock|"u8, .. row];

    /// <summary>The locks on the rows with a prefix.</summary>
    public static IEnumerable<RowRequest> Under(IStoreReader store, ReadOnlySpan<byte> prefix) =>
        store.Scan(KeyOf(prefix), 0).Select(held => RowRequest.Parser.ParseFrom(held.Value));

    /// <summary>Returns a locked row that the transaction part reads or writes, or null.</summary>
    public static ByteString? Find(ShardPart part, IStoreReader store, IRowReader rows)
    {
        if (!RowChanges.Exist(rows, KeyOf([]), isPrefix: true, since: 0))
            return null;
        return part.Reads.Where(read => !read.IsPrefix).Select(read => read.Key)
            .Concat(part.Writes.Select(write => write.Key))
            .Distinct()
            .Where(key => store.Get(KeyOf(key.Span), 0) is not null)
            .Concat(part.Reads.Where(read => read.IsPrefix).Distinct()
                .SelectMany(read => Under(store, read.Key.Span), (_, held) => held.Mutations[1].Key))
            .FirstOrDefault();
    }
}
