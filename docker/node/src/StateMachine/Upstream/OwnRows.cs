using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Elastickv.Node.Encryption;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine.Upstream;

/// <summary>
/// Writes the rows that upstream keeps for itself, and makes the entries that its timers propose for them. This node
/// needs none of them: they are there so that its disks look like upstream's. Owned by the Raft loop.
/// </summary>
internal sealed class OwnRows(MvccStore store)
{
    private const int MaxCandidates = 128;

    /// <summary>The newest version of each live fence that this process has written, by its key in base64.</summary>
    private readonly Dictionary<string, ulong> _fences = [with(StringComparer.Ordinal)];

    private static ReadOnlySpan<byte> Configuration => "!txn|meta|migration_configuration_index"u8;

    private static ReadOnlySpan<byte> Activation => "!txn|meta|ttl-inline-control|txn-attempt-v4"u8;

    private static byte[] FenceProgress => [.. StoredKeys.SealedMetadata, .. "redis-fence-gc/v1"u8];

    private static byte[] DecisionProgress => [.. StoredKeys.SealedMetadata, .. "txn-decision-gc/v1"u8];

    /// <summary>Returns the index of the last membership entry in a store, or 0.</summary>
    public static ulong ReadConfigurationIndex(MvccStore store) =>
        store.Get(Configuration, 0) is { } index ? BinaryPrimitives.ReadUInt64BigEndian(index) : 0;

    /// <summary>Adds a row's Redis or raw key to the index of names, which nothing deletes.</summary>
    public static void IndexName(MvccStore store, RowBatch batch, ReadOnlySpan<byte> row)
    {
        var name = After(row, "!redis|str|"u8) ?? After(row, "!raw|"u8) ?? After(row, "!lst|meta|"u8)
            ?? (After(row, "!hs|meta|"u8) ?? After(row, "!st|meta|"u8) ?? After(row, "!zs|meta|"u8)
                ?? After(row, "!stream|meta|"u8))?[sizeof(int)..];
        if (name is null)
            return;
        byte[] key = [.. "!txn|meta|redis-key-index/"u8, .. name];
        if (batch.Get(RowKey.Encode(key, 1)) is null)
            store.At(batch, 1).Put(key, []);

        static byte[]? After(ReadOnlySpan<byte> row, ReadOnlySpan<byte> prefix) =>
            row.StartsWith(prefix) ? row[prefix.Length..].ToArray() : null;
    }

    public void RecordConfiguration(RowBatch batch, ulong index, ulong lastCommit) =>
        store.At(batch, Math.Max(lastCommit, 1)).Put(Configuration, ListAttempt.BigEndian(index));

    /// <summary>Writes an attempt's fence, and its receipt, which its entry does not list.</summary>
    public void Record(RowBatch batch, ListAttempt attempt)
    {
        var (rows, digest) = (store.At(batch, attempt.Commit), SHA256.HashData(attempt.List));
        rows.Put(attempt.Fence, ListAttempt.FenceValue);
        rows.Put([.. "!txn|meta|attempt|"u8, .. digest], [.. attempt.Id, .. digest]);
        _fences[Convert.ToBase64String(attempt.Fence)] = attempt.Commit;
    }

    /// <summary>Returns the payloads that a leader has to propose. An idle cluster soon has none.</summary>
    public List<byte[]> ListDue()
    {
        List<byte[]> due = [];
        if (_fences.Count > 0 || store.Rows.Get(RowKey.Encode(FenceProgress, 0)) is null)
        {
            var fences = _fences.Take(MaxCandidates)
                .Select(one => $$"""{"Key":"{{one.Key}}","CommitTS":{{one.Value}}}""");
            due.Add(Encode(Opcode.CollectFences, $$"""{"Candidates":[{{string.Join(',', fences)}}]}"""));
        }

        if (store.Rows.Get(RowKey.Encode(DecisionProgress, 0)) is null)
            due.Add(Encode(Opcode.CollectDecisions, """{"Floor":0}"""));
        try
        {
            var digest = SHA256.HashData(ListAttempt.BigEndian(ReadConfigurationIndex(store)));
            byte[] activation = [(byte)Opcode.ActivateAttempts, .. digest];
            if (!activation.SequenceEqual(store.GetFixed(Activation)))
                due.Add(activation);
        }
        catch (EncryptionException)
        {
            // A damaged row only keeps upstream from using receipts.
        }

        return due;

        static byte[] Encode(Opcode opcode, string json) => [(byte)opcode, .. Encoding.UTF8.GetBytes(json)];
    }

    /// <summary>Applies one of the payloads of <see cref="ListDue"/>. Each overwrites its row in place.</summary>
    public void Apply(ulong index, ReadOnlyMemory<byte> payload, RowBatch batch)
    {
        var (opcode, rows) = ((Opcode)payload.Span[0], store.At(batch, 0));
        if (opcode == Opcode.ActivateAttempts)
        {
            rows.Put(Activation, payload.Span);
            return;
        }

        if (opcode == Opcode.CollectFences)
            Retire(payload[1..], batch);

        // Upstream's value begins with a number that each entry raises, and has three more.
        rows.Put(
            opcode == Opcode.CollectFences ? FenceProgress : DecisionProgress,
            [.. ListAttempt.BigEndian(index), .. new byte[3 * sizeof(ulong)]]);
    }

    /// <summary>Overwrites each named fence that is still the newest with a tombstone that has a body.</summary>
    private void Retire(ReadOnlyMemory<byte> json, RowBatch batch)
    {
        using var entry = JsonDocument.Parse(json);
        foreach (var candidate in entry.RootElement.GetProperty("Candidates").EnumerateArray())
        {
            var name = candidate.GetProperty("Key").GetString()!;
            var (key, commit) = (Convert.FromBase64String(name), candidate.GetProperty("CommitTS").GetUInt64());
            if (_fences.GetValueOrDefault(name) == commit)
                _fences.Remove(name);
            if (!RowChanges.Exist(batch, key, isPrefix: false, commit))
                batch.Put(RowKey.Encode(key, commit), [1, .. new byte[8], .. "\0elastickv:redis-occ-retired:v1"u8]);
        }
    }
}
