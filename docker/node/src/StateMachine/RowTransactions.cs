using System.Buffers.Binary;
using Elastickv.Node.Replicated;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;
using Google.Protobuf;
using Step = Elastickv.Node.Replicated.RowRequest.Types.Step;

namespace Elastickv.Node.StateMachine;

/// <summary>
/// Applies transactions that carry finished rows and their own timestamps, as upstream's do. Only defects propose them,
/// but every node applies them, so that a cluster can mix nodes with and without those defects.
/// </summary>
internal sealed class RowTransactions(MvccStore store, RowBatch batch)
{
    private const int CommitOffset = 9, LengthOffset = 17, PrimaryOffset = 25;

    public static RowRequest Create(
        Step step, ulong start, ulong commit, ByteString primary, params IEnumerable<RowMutation> rows)
    {
        var meta = new byte[PrimaryOffset + primary.Length];
        meta[0] = 1;
        BinaryPrimitives.WriteUInt64BigEndian(meta.AsSpan(CommitOffset), commit);
        BinaryPrimitives.WriteInt64BigEndian(meta.AsSpan(LengthOffset), primary.Length);
        primary.CopyTo(meta, PrimaryOffset);
        var header = new RowMutation { Key = ByteString.CopyFromUtf8("!txn|meta|"), Value = ByteString.CopyFrom(meta) };
        return new RowRequest { IsTransaction = true, Step = step, Start = start, Mutations = { header, rows } };
    }

    /// <summary>
    /// Whether a batch holds such transactions: after its length, the first request sets field 1 to 1.
    /// </summary>
    public static bool AreIn(ReadOnlySpan<byte> body) =>
        body is [_, .. var rest] && rest[(rest.IndexOfAnyInRange((byte)0, (byte)0x7F) + 1)..] is [1 << 3, 1, ..];

    public static ulong CommitOf(RowRequest request) =>
        BinaryPrimitives.ReadUInt64BigEndian(request.Mutations[0].Value.Span[CommitOffset..]);

    /// <summary>Returns false if the request conflicts with a newer version.</summary>
    public bool Apply(RowRequest request)
    {
        var rows = request.Mutations.Skip(1).ToList();
        if (request.Step is Step.Commit or Step.Abort)
        {
            rows.FindAll(row => IsLocked(row, request.Start)).ForEach(row => Unlock(row, request));
            return true;
        }

        if (rows.Select(row => row.Key).Concat(request.Reads).Any(key => HasChanged(key.Span, request.Start)))
            return false;
        if (request.Step == Step.Prepare)
            return Prepare(rows, request.Start);
        var transaction = store.BeginTransaction(batch, CommitOf(request));
        rows.ForEach(row => Write(transaction, row));
        return true;
    }

    private static byte[] LockOf(RowMutation row) => [.. "!txn|lock|"u8, .. row.Key.Span];

    private static void Write(MvccTransaction transaction, RowMutation row)
    {
        if (row.Deletes)
            transaction.Delete(row.Key.Span);
        else
            transaction.Put(row.Key.Span, row.Value.Span);
    }

    /// <summary>Like upstream, it takes even deleted locks at its timestamp to mean that it has run before.</summary>
    private bool Prepare(List<RowMutation> rows, ulong start)
    {
        if (rows.TrueForAll(row => batch.Get(RowKey.Encode(LockOf(row), start)) is not null))
            return true;
        if (rows.Exists(row => HasChanged(LockOf(row), start)))
            return false;
        var transaction = store.BeginTransaction(batch, start);
        rows.ForEach(row => transaction.Put(LockOf(row), row.ToByteArray()));
        return true;
    }

    private void Unlock(RowMutation row, RowRequest request)
    {
        var transaction = store.BeginTransaction(batch, CommitOf(request));
        if (request.Step == Step.Commit && transaction.Get(LockOf(row), 0) is { } intent)
            Write(transaction, RowMutation.Parser.ParseFrom(intent));
        transaction.Delete(LockOf(row));
    }

    /// <summary>The lowest bit of a row's header marks a deletion.</summary>
    private bool IsLocked(RowMutation row, ulong start) =>
        batch.Get(RowKey.Encode(LockOf(row), start)) is [var flags, ..]
        && (flags & 1) == 0
        && !HasChanged(LockOf(row), start);

    private bool HasChanged(ReadOnlySpan<byte> key, ulong since) =>
        RowChanges.Exist(batch, key, isPrefix: false, since);
}
