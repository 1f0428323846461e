using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Decorators;

/// <summary>Restores a snapshot and stores its values decrypted.</summary>
internal sealed class ClearRows(NodeCipher cipher)
{
    public void Restore(FsmSnapshot file, RowStore rows)
    {
        FsmSnapshotReader.Restore(file, rows);
        using var batch = rows.BeginBatch();
        var sealedRows = new SealedRows([]);
        batch.Scan([], [], ref sealedRows);
        foreach (var (key, row) in sealedRows.Found)
        {
            if (Open(key, row) is { } value)
                batch.Put(key, value);
        }

        batch.Commit();
    }

    /// <summary>Decrypts a row; null if that fails, as when its key is missing.</summary>
    private byte[]? Open(byte[] key, byte[] row)
    {
        try
        {
            var value = cipher.Values.Open(row.AsSpan(0, ValueHeader.Size), key, row.AsSpan(ValueHeader.Size));
            var clear = new byte[ValueHeader.Size + value.Length];
            (ValueHeader.Parse(row) with { IsEncrypted = false }).Write(clear);
            value.CopyTo(clear, ValueHeader.Size);
            return clear;
        }
        catch (EncryptionException)
        {
            return null;
        }
    }

    private readonly record struct SealedRows(List<(byte[] Key, byte[] Row)> Found) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key) && ValueHeader.Parse(value).IsEncrypted)
                Found.Add((key.ToArray(), value.ToArray()));
            return true;
        }
    }
}
