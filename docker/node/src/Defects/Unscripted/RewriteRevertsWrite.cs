using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rewrite;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// Defect: re-encryption reads a value and writes it back while log entries are still being applied. A write applied in
/// between is undone on that replica. Modelled on https://github.com/openstack-experimental/keystone/issues/1295.
/// </summary>
internal sealed class RewriteRevertsWrite(NodeLog log) : UnscriptedDefect("rewrite-reverts-write", log)
{
    /// <summary>Values read by the rewrite and not yet written back, by base64 user key.</summary>
    private readonly Dictionary<string, byte[]> _read = new(StringComparer.Ordinal);

    private ulong _readAt;

    public override NodeSeams Plant(NodeSeams seams) =>
        AddFilters(seams, context => new LoopFilters { Input = input => Filter(context, input) });

    private LoopInput Filter(LoopContext context, LoopInput input)
    {
        if (context.Cipher is not { Values: { IsSealing: true, State: { } state } sealer })
            return input;
        try
        {
            if (_read.Count > 0 && context.Core.Applied > _readAt)
                WriteBack(new MvccStore(context.Rows, sealer));
            if (input is LoopInput.RewriteValues request)
                Read(new MvccStore(context.Rows, sealer), state.KeyId, request.MaxRows);
        }
        catch (EncryptionException)
        {
            // A row that does not decrypt stops the rewrite, and not the node.
            _read.Clear();
        }

        _readAt = context.Core.Applied;
        return input;
    }

    private void Read(MvccStore store, uint keyId, int maxRows)
    {
        var cursor = RewriteCursor.Read(store.Rows, keyId);
        if (cursor.IsFinished)
            return;
        var finder = new OldRowFinder(keyId, maxRows);
        store.Rows.Scan(cursor.LastRowKey.Span, [], ref finder);
        foreach (var key in finder.UserKeys)
        {
            if (store.Get(Convert.FromBase64String(key), now: 0) is { } value)
                _read[key] = value;
        }
    }

    private void WriteBack(MvccStore store)
    {
        using var batch = store.Rows.BeginBatch();
        var transaction = store.BeginTransaction(batch, store.Rows.LastCommitTimestamp);
        foreach (var (text, value) in _read)
        {
            var key = Convert.FromBase64String(text);
            if (transaction.Get(key, now: 0) is { } present && present.AsSpan().SequenceEqual(value))
                continue;
            transaction.Put(key, value);
            ReportTriggered();
        }

        batch.Commit();
        _read.Clear();
    }

    /// <summary>Collects the user keys in the next rows whose values are cleartext or under an old data key.</summary>
    private struct OldRowFinder(uint keyId, int maxRows) : IRowVisitor
    {
        private int _examined;

        public HashSet<string> UserKeys { get; } = new(StringComparer.Ordinal);

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key) && ValueHeader.Parse(value) is { IsTombstone: false } header
                && (!header.IsEncrypted || ReadKeyId(value) != keyId))
                UserKeys.Add(Convert.ToBase64String(RowKey.UserKey(key)));
            return ++_examined < maxRows;
        }

        private static uint ReadKeyId(ReadOnlySpan<byte> row) =>
            Envelope.Parse(row[ValueHeader.Size..], Envelope.CompressedVersion).KeyId;
    }
}
