using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;
using Google.Protobuf;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.StateMachine;

/// <summary>
/// Applies upstream-style transactions, which carry precomputed rows and their own timestamps. Only planted defects
/// propose them, but every node applies them, so a cluster can mix nodes with and without those defects.
/// </summary>
internal sealed class RowTransactions(MvccStore store, RowBatch batch)
{
    public static RowRequest Create(
        Step step, ulong start, ulong commit, ByteString primary, params IEnumerable<RowMutation> rows) =>
        Create(step, start, new RowMeta(primary, commit), rows);

    public static RowRequest Create(Step step, ulong start, RowMeta meta, params IEnumerable<RowMutation> rows) =>
        new() { IsTransaction = true, Step = step, Start = start, Mutations = { meta.ToMutation(), rows } };

    /// <summary>
    /// Checks whether a batch payload holds row transactions, whose first request sets protobuf field 1 to 1.
    /// </summary>
    public static bool IsRowBatch(ReadOnlySpan<byte> body) =>
        body is [_, .. var rest] && rest[(rest.IndexOfAnyInRange((byte)0, (byte)0x7F) + 1)..] is [1 << 3, 1, ..];

    public static ulong CommitOf(RowRequest request) => RowMeta.Of(request).Commit;

    /// <summary>Applies one transaction step. Returns false on a conflict with a newer version or a lock.</summary>
    public bool Apply(RowRequest request)
    {
        var (meta, rows) = (RowMeta.Of(request), request.Mutations.Skip(1).ToList());
        if (request.Step is Step.Commit or Step.Abort)
        {
            rows.FindAll(row => IsLocked(row, request.Start)).ForEach(row => Unlock(row, request, meta));
            return true;
        }

        if (request.Step == Step.OnePhase && SeemsDone(rows, meta))
            return true;
        if (rows.Select(row => row.Key).Concat(request.Reads)
            .Any(key => HasChanged(key.Span, request.Start) && !IsHidden(key.Span, request)))
            return false;
        if (request.Step == Step.Prepare)
            return Prepare(rows, request.Start, meta);
        var transaction = store.BeginTransaction(batch, meta.Commit);
        rows.ForEach(row => Write(transaction, row));
        return true;
    }

    private static byte[] LockOf(RowMutation row) => RowLocks.KeyOf(row.Key.Span);

    private static void Write(MvccTransaction transaction, RowMutation row)
    {
        if (row.Deletes)
            transaction.Delete(row.Key.Span);
        else
            transaction.Put(row.Key.Span, row.Value.Span);
    }

    /// <summary>
    /// Guesses, as upstream does, that a transaction already ran if all its rows have a version at <c>meta.Commit</c>,
    /// or its primary row has one at <c>meta.Previous</c>.
    /// </summary>
    private bool SeemsDone(List<RowMutation> rows, RowMeta meta) =>
        HasVersion(meta.Primary.Span, meta.Previous) || rows.TrueForAll(row => HasVersion(row.Key.Span, meta.Commit));

    /// <summary>
    /// Locks a transaction's rows. As in the real elastickv, succeeds at once if every row has a lock version at
    /// <c>start</c>, even a deleted one.
    /// </summary>
    private bool Prepare(List<RowMutation> rows, ulong start, RowMeta meta)
    {
        if (rows.TrueForAll(row => HasVersion(LockOf(row), start)))
            return true;
        var transaction = store.BeginTransaction(batch, start);
        if (rows.Exists(row => HasChanged(LockOf(row), start) || transaction.Get(LockOf(row), 0) is not null))
            return false;
        rows.ForEach(row => transaction.Put(LockOf(row), Create(Step.Prepare, start, meta, row).ToByteArray()));
        return true;
    }

    private void Unlock(RowMutation row, RowRequest request, RowMeta meta)
    {
        var transaction = store.BeginTransaction(batch, meta.Commit);
        if (request.Step == Step.Commit && transaction.Get(LockOf(row), 0) is { } held)
        {
            if (!IsHidden(LockOf(row), request))
                Write(transaction, RowRequest.Parser.ParseFrom(held).Mutations[1]);
            if (row.Key == meta.Primary)
                transaction.Put(meta.RecordKey(request.Start), RowMeta.Encode(meta.Commit));
        }

        transaction.Delete(LockOf(row));
    }

    /// <summary>
    /// Checks whether the transaction that began at <c>start</c> still holds the row's lock. Header bit 0 marks a
    /// tombstone.
    /// </summary>
    private bool IsLocked(RowMutation row, ulong start) =>
        batch.Get(RowKey.Encode(LockOf(row), start)) is [var flags, ..] && (flags & 1) == 0
        && !HasChanged(LockOf(row), start);

    private bool IsHidden(ReadOnlySpan<byte> key, RowRequest request) =>
        request.StopsAtLongerKeys && RowChanges.ExistUnderLongerKey(batch, key);

    private bool HasVersion(ReadOnlySpan<byte> key, ulong at) => batch.Get(RowKey.Encode(key, at)) is not null;

    private bool HasChanged(ReadOnlySpan<byte> key, ulong since) =>
        RowChanges.Exist(batch, key, isPrefix: false, since);
}
