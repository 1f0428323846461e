using System.Buffers.Binary;
using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption;
using Elastickv.Node.Raft;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;
using Elastickv.Node.StateMachine.Upstream;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.StateMachine;

/// <summary>
/// The replicated state machine (spec §6). Applies committed entries and the applied index in one store transaction,
/// for exactly-once writes. An exception rolls back the batch and must halt the replica. Owned by the Raft loop.
/// </summary>
/// <param name="cipher">Null if encryption is disabled.</param>
/// <param name="clock">Kept ahead of what was applied.</param>
public sealed class ReplicatedState(MvccStore store, ICommandExecutor executor, NodeCipher? cipher, HybridLogicalClock clock)
{
    private const int CeilingSize = 1 + sizeof(long);

    private readonly EncryptionApplier _encryption = new(cipher);
    private PayloadApplier? _apply;

    /// <summary>A decorator for the function that applies each payload.</summary>
    internal Func<PayloadApplier, PayloadApplier> Wrap { get; init; } = apply => apply;

    /// <summary>Null unless the store has upstream's format.</summary>
    private OwnRows? OwnRows { get; } = store.Rows.Keys == KeyFormat.Upstream ? new(store) : null;

    public ulong AppliedIndex { get; private set; } = store.Rows.AppliedIndex;

    /// <summary>Commit timestamp of the newest version.</summary>
    public ulong LastCommitTimestamp { get; private set; } = store.Rows.LastCommitTimestamp;

    /// <summary>Greatest clock ceiling applied, in milliseconds since the Unix epoch.</summary>
    public long CeilingMs { get; private set; }

    /// <summary>Applies entries in order.</summary>
    /// <returns>Each entry's reply, in order.</returns>
    /// <exception cref="EncryptionException">An entry could not be opened or applied: halt (spec §3.3).</exception>
    /// <exception cref="InvalidDataException">An entry is malformed: halt.</exception>
    public object?[] Apply(ReadOnlySpan<Entry> entries)
    {
        var replies = new object?[entries.Length];
        _apply ??= Wrap(ApplyPayload);
        using var batch = store.Rows.BeginBatch();
        for (var i = 0; i < entries.Length; i++)
        {
            if (entries[i].Index != AppliedIndex + (ulong)i + 1)
                throw new InvalidDataException($"entry {entries[i].Index} does not follow {AppliedIndex + (ulong)i}");
            if (entries[i].Type != EntryType.Normal)
                OwnRows?.RecordConfiguration(batch, entries[i].Index, LastCommitTimestamp);
            else if (!entries[i].Data.IsEmpty)
                replies[i] = _apply(entries[i].Index, Open(entries[i]), batch);
        }

        batch.SetAppliedIndex(entries[^1].Index);
        batch.Commit();
        AppliedIndex = entries[^1].Index;
        clock.Observe(LastCommitTimestamp);
        return replies;
    }

    /// <summary>Reloads the applied index and clock state after a snapshot restore.</summary>
    public void Restored(long ceilingMs)
    {
        AppliedIndex = store.Rows.AppliedIndex;
        LastCommitTimestamp = store.Rows.LastCommitTimestamp;
        TakeCeiling(ceilingMs);
        clock.Observe(LastCommitTimestamp);
    }

    /// <summary>Payload that sets the clock ceiling (opcode 0x02).</summary>
    public static byte[] EncodeCeiling(long ceilingMs)
    {
        var payload = new byte[CeilingSize];
        payload[0] = (byte)Opcode.HlcLease;
        BinaryPrimitives.WriteInt64BigEndian(payload.AsSpan(1), ceilingMs);
        return payload;
    }

    /// <summary>Returns the payloads that the leader's timers propose now.</summary>
    internal List<byte[]> ListDue() => Drift.Current.Timers == 0
        ? OwnRows?.ListDue() ?? []
        : [.. OwnRows?.ListDue() ?? [], [(byte)Opcode.RecordUsage, .. ListAttempt.BigEndian(AppliedIndex)]];

    private ReadOnlyMemory<byte> Open(Entry entry)
    {
        var payload = ProposalFraming.Decode(entry.Data).Payload;
        return DriftedTags.Swap(cipher is null ? payload : cipher.Open(entry.Index, payload));
    }

    private object? ApplyPayload(ulong index, ReadOnlyMemory<byte> payload, RowBatch batch)
    {
        var opcode = (Opcode)payload.Span[0];
        if (OpcodeRange.IsEncryption(opcode))
        {
            _encryption.Apply(index, payload.Span, batch);
            return null;
        }

        var body = payload.Span[1..];
        switch (opcode)
        {
            case Opcode.Single:
                return Execute(Request.Parser.ParseFrom(body), batch);
            case Opcode.Batch when OwnRows is not null && ListAttempt.FindPush(body) is { } push:
                OwnRows.Record(
                    batch, ListAttempt.Of(push) ?? throw new InvalidDataException($"entry {index}: no push"));
                return Execute(push, batch);
            case Opcode.CollectFences or Opcode.CollectDecisions or Opcode.ActivateAttempts when OwnRows is not null:
                OwnRows.Apply(index, payload, batch);
                return null;
            case Opcode.RecordUsage when Drift.Current.Timers != 0:
                RecordUsage(index, body, batch);
                return null;
            case Opcode.Batch:
                return Batch.Parser.ParseFrom(body).Requests.Select(request => Execute(request, batch)).ToArray();
            case Opcode.HlcLease when payload.Length == CeilingSize:
                TakeCeiling(BinaryPrimitives.ReadInt64BigEndian(body));
                return null;
            default:
                throw new InvalidDataException($"entry {index}: {payload.Length} bytes with opcode 0x{payload.Span[0]:x2}");
        }
    }

    /// <summary>
    /// Executes a request at a strictly increasing commit timestamp that is the same on all replicas.
    /// </summary>
    private ReadOnlyMemory<byte> Execute(Request request, RowBatch batch)
    {
        var timestamp = Math.Max(request.Timestamp, LastCommitTimestamp + 1);
        LastCommitTimestamp = timestamp;
        return executor.Execute(request, store.BeginTransaction(batch, timestamp));
    }

    /// <summary>Writes the row of a drift's timer: a new one each time, one in place, or bare metadata.</summary>
    private void RecordUsage(ulong index, ReadOnlySpan<byte> usage, RowBatch batch)
    {
        if (Drift.Current.Timers == 1)
            store.At(batch, Math.Max(LastCommitTimestamp, 1))
                .Put([.. "!usage|"u8, .. ListAttempt.BigEndian(index)], usage);
        else if (Drift.Current.Timers == 2)
            store.At(batch, 1).Put("!sys|usage"u8, usage);
        else
            batch.Put("_meta_usage"u8, usage);
    }

    private void TakeCeiling(long ceilingMs)
    {
        CeilingMs = Math.Max(CeilingMs, ceilingMs);
        clock.ObserveCeiling(ceilingMs);
    }
}
