using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>
/// Decodes the write requests in a Raft log entry. elastickv's request is the protobuf message {1: transactional, 2:
/// phase, 3: start timestamp, 4: mutations {1: operation, 2: key, 3: value, 4: timestamp offset}, 5: read keys, 6:
/// route version}. The reference node's is {1: timestamp, 2: commands {1: arguments}, 4: step}. A batch repeats either
/// as field 1.
/// </summary>
internal struct DecodedEntry
{
    private const ulong Put = 0, DeletePrefix = 2;
    private const int LastRequestField = 6, LastMutationField = 4;

    private ReadOnlyMemory<byte> _payload;
    private List<DecodedRequest>? _requests;
    private bool _isMalformed;

    /// <summary>The successfully decoded requests, which reference the payload's memory.</summary>
    public readonly IReadOnlyList<DecodedRequest> Requests => _requests ?? [];

    /// <summary>
    /// The log entry's first tag, operation, phase or version that the format inventory does not list.
    /// </summary>
    public Unlisted? Unlisted { get; private set; }

    /// <summary>
    /// The log entry's first protobuf field that the format inventory does not list. The decoder skipped it.
    /// </summary>
    public Unlisted? SkippedField { get; private set; }

    /// <summary>
    /// The user's declaration of the format of an undecoded part of this log entry. If several apply, one that declares
    /// row writes is preferred.
    /// </summary>
    public InventoryLine? Claim { get; private set; }

    /// <summary>
    /// Whether <see cref="Requests"/> and <see cref="Claim"/> cover everything that the entry writes.
    /// </summary>
    public readonly bool IsWhole => !_isMalformed && Unlisted is null;

    public static DecodedEntry Decode(ReadOnlyMemory<byte> payload)
    {
        var entry = new DecodedEntry { _payload = payload, _requests = [] };
        entry.Read(payload.Span);
        return entry;
    }

    /// <summary>Validates an entry without allocating, leaving <see cref="Requests"/> empty.</summary>
    public static DecodedEntry Inspect(ReadOnlySpan<byte> payload)
    {
        var entry = default(DecodedEntry);
        entry.Read(payload);
        return entry;
    }

    private static List<RequestedRow> ReadPlainSet(ReadOnlySpan<byte> command)
    {
        var cursor = new ByteCursor(command);
        return cursor.TryField(out var name) && name.Bytes.SequenceEqual("SET"u8)
            && cursor.TryField(out var key) && cursor.TryField(out var value) && !cursor.TryField(out _)
            ? [new RequestedRow(StringValue.EncodeKey(key.Bytes), StringValue.Encode(value.Bytes))]
            : [];
    }

    private void Read(ReadOnlySpan<byte> payload)
    {
        switch (EntryFormat.Find(payload))
        {
            case (EntryKind.Request, _):
                ReadRequest(payload[1..]);
                break;
            case (EntryKind.Batch, _):
                ReadBatch(payload[1..]);
                break;
            case (EntryKind.Keys, _):
                Unlisted = EncryptionEntry.FindUnlisted(payload);
                break;
            case (_, null or { Place: not null }) when !payload.IsEmpty:
                Unlisted = LookUp($"{payload[0]:x2}", "the opcode ");
                break;
        }
    }

    private void ReadBatch(ReadOnlySpan<byte> batch)
    {
        var cursor = new ByteCursor(batch);
        while (cursor.TryField(out var field))
        {
            if (field.Number == 1)
                ReadRequest(field.Bytes);
            else
                Unlisted ??= LookUp($"batch field {field.Number}");
        }

        if (cursor.IsEmpty && !batch.IsEmpty)
            return;
        _isMalformed = true;
        _requests?.Clear();
    }

    private void ReadRequest(ReadOnlySpan<byte> message)
    {
        var cursor = new ByteCursor(message);
        ulong first = 0, phase = 0, start = 0;
        var (commands, isUnderstood) = (0, true);
        List<RequestedRow>? rows = _requests is null ? null : [];
        List<ReadOnlyMemory<byte>>? reads = _requests is null ? null : [];
        TransactionMeta? meta = null;
        while (cursor.TryField(out var field))
        {
            switch (field.Number)
            {
                case 1:
                    first = field.Value;
                    break;
                case 2 when !field.Bytes.IsEmpty:
                    rows = ++commands == 1 && rows is not null ? ReadPlainSet(field.Bytes) : null;
                    break;
                case 2:
                    phase = field.Value;
                    break;
                case 3:
                    start = field.Value;
                    break;
                case 4 when first > 1:
                    // A cross-group step lists no rows. Like a PREPARE, it is one of several phases.
                    phase = DecodedRequest.Prepare;
                    break;
                case 4:
                    isUnderstood &= TryReadMutation(field.Bytes, first != 0, rows, ref meta);
                    break;
                case 5:
                    reads?.Add(ByteCursor.Within(_payload, field.Bytes));
                    break;
                case > LastRequestField when first <= 1:
                    SkippedField ??= LookUp($"request field {field.Number}");
                    break;
            }
        }

        if (!cursor.IsEmpty)
            _isMalformed = true;
        else if (first > 1)
            _requests?.Add(new DecodedRequest(phase, first, rows ?? [], []) { HasCommands = true });
        else if (phase > DecodedRequest.Abort)
            Unlisted ??= LookUp($"phase {phase}");
        else if (isUnderstood)
            _requests?.Add(new DecodedRequest(phase, start, rows ?? [], reads!) { Meta = meta });
    }

    private bool TryReadMutation(
        ReadOnlySpan<byte> mutation, bool isTransaction, List<RequestedRow>? rows, ref TransactionMeta? meta)
    {
        var cursor = new ByteCursor(mutation);
        var operation = Put;
        ReadOnlySpan<byte> key = default, value = default;
        while (cursor.TryField(out var field))
        {
            if (field.Number == 1)
                operation = field.Value;
            else if (field.Number == 2)
                key = field.Bytes;
            else if (field.Number == 3)
                value = field.Bytes;
            else if (field.Number > LastMutationField)
                SkippedField ??= LookUp($"mutation field {field.Number}");
        }

        _isMalformed |= !cursor.IsEmpty;
        if (!cursor.IsEmpty)
            return false;
        if (operation > DeletePrefix)
        {
            Unlisted ??= LookUp($"operation {operation}");
            return true;
        }

        // Outside a transaction, a mutation with the metadata's key is a client's, and is refused.
        if (meta is null && key.SequenceEqual(RowNames.TransactionMeta)
            && ((meta = TransactionMeta.Parse(value)) is not null || isTransaction))
        {
            Unlisted ??= TransactionMeta.FindUnlisted(value);
            _isMalformed |= meta is null;
            return meta is not null;
        }

        var stored = operation == Put ? ByteCursor.Within(_payload, value) : (ReadOnlyMemory<byte>?)null;
        rows?.Add(new RequestedRow(ByteCursor.Within(_payload, key), stored) { IsPrefix = operation == DeletePrefix });
        return true;
    }

    private Unlisted? LookUp(string name, string article = "the ")
    {
        if (Inventory.Current.Find(Topic.Entry, name) is not { } line)
            return new Unlisted(article + name, new InventoryLine(Topic.Entry, [name]) { Writes = [] });
        if (line.Place is not null && Claim?.Writes is not [_, ..])
            Claim = line;
        return null;
    }
}
