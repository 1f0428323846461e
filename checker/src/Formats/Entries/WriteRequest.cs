using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>
/// What a proposal of opcode 0x00 or 0x01 (spec §6) writes, with its version. Upstream's request is a protobuf message {1: in a transaction, 2: phase, 3: start timestamp,
/// 4: mutations {1: operation, 2: key, 3: value}, 5: keys that were read}, whose first mutation of a transaction,
/// <see cref="TransactionMeta"/>, holds the commit timestamp. The
/// reference node's is {1: timestamp, 2: commands {1: arguments}}: of those only a plain SET says by itself which row it leaves, and its version is later if the store has that one already.
/// </summary>
/// <param name="Start">The timestamp at which it read.</param>
/// <param name="Commit">The version that its rows have.</param>
/// <param name="Rows">The rows, as far as the request itself tells, the last of a key being the one that counts.</param>
/// <param name="Reads">Keys that must not have changed since <paramref name="Start"/>, or it writes nothing.</param>
internal sealed record WriteRequest(ulong Start, ulong Commit, ImmutableArray<RequestedRow> Rows, ImmutableArray<ReadOnlyMemory<byte>> Reads)
{
    /// <summary>Whether <see cref="Commit"/> is raised above the last version of the store when it is applied.</summary>
    public bool MayRise { get; private init; }

    /// <summary>The commit timestamp of the attempt that it repeats, or 0. If that one wrote, this one does not.</summary>
    public ulong Previous { get; private init; }

    private const ulong Put = 0;
    private const ulong Delete = 1;

    /// <summary>No hybrid timestamp is smaller: it has milliseconds since 1970 above 16 bits.</summary>
    private const ulong SmallestTimestamp = 1UL << 40;

    /// <summary>The requests of an entry; none when it is of another kind, malformed, or one step of several.</summary>
    public static IReadOnlyList<WriteRequest> Of(ReadOnlyMemory<byte> payload) => Of(payload, out _);

    /// <summary>The same, and whether they are all that the entry writes.</summary>
    public static IReadOnlyList<WriteRequest> Of(ReadOnlyMemory<byte> payload, out bool isWhole)
    {
        isWhole = false;
        if (payload.Length < 2 || payload.Span[0] > 1)
            return [];
        if (payload.Span[0] == 1)
            return Batch(payload[1..], out isWhole);
        var single = Parse(payload[1..]);
        isWhole = single is not null;
        return single is null ? [] : [single];
    }

    private static List<WriteRequest> Batch(ReadOnlyMemory<byte> batch, out bool isWhole)
    {
        var requests = new List<WriteRequest>();
        var count = 0;
        var cursor = new ByteCursor(batch.Span);
        while (cursor.TryField(out var field))
        {
            count++;
            if (field.Number == 1 && Parse(field.Bytes.ToArray()) is { } request)
                requests.Add(request);
        }

        isWhole = cursor.IsEmpty && count == requests.Count;
        return cursor.IsEmpty ? requests : [];
    }

    private static WriteRequest? Parse(ReadOnlyMemory<byte> message)
    {
        var cursor = new ByteCursor(message.Span);
        ulong first = 0, phase = 0, start = 0;
        var commands = new List<byte[]>();
        var mutations = new List<byte[]>();
        var reads = ImmutableArray.CreateBuilder<ReadOnlyMemory<byte>>();
        while (cursor.TryField(out var field))
        {
            switch (field.Number)
            {
                case 1:
                    first = field.Value;
                    break;
                case 2 when field.Bytes.IsEmpty:
                    phase = field.Value;
                    break;
                case 2:
                    commands.Add(field.Bytes.ToArray());
                    break;
                case 3:
                    start = field.Value;
                    break;
                case 4:
                    mutations.Add(field.Bytes.ToArray());
                    break;
                case 5:
                    reads.Add(field.Bytes.ToArray());
                    break;
            }
        }

        if (!cursor.IsEmpty || phase != 0)
            return null;
        if (first >= SmallestTimestamp && (commands.Count > 0 || mutations.Count == 0))
            return new WriteRequest(first, first, OfCommands(commands), []) { MayRise = true };

        // A transaction starts at the last version of its store, which is 1 in a new cluster.
        return start > 0 && OfMutations(mutations, start, first != 0, out var meta) is { } rows
            && meta.Commit >= SmallestTimestamp
            ? new WriteRequest(start, meta.Commit, rows, reads.ToImmutable()) { Previous = meta.Previous }
            : null;
    }

    private static ImmutableArray<RequestedRow>? OfMutations(
        List<byte[]> mutations, ulong start, bool isTransaction, out TransactionMeta meta)
    {
        meta = new TransactionMeta(start, 0);
        var rows = ImmutableArray.CreateBuilder<RequestedRow>();
        foreach (var mutation in mutations)
        {
            var cursor = new ByteCursor(mutation);
            ulong operation = Put;
            ReadOnlyMemory<byte> key = default, value = default;
            while (cursor.TryField(out var field))
            {
                if (field.Number == 1)
                    operation = field.Value;
                else if (field.Number == 2)
                    key = field.Bytes.ToArray();
                else if (field.Number == 3)
                    value = field.Bytes.ToArray();
            }

            if (!cursor.IsEmpty || operation > Delete)
                return null;
            if (!key.Span.SequenceEqual(TransactionMeta.Key))
                rows.Add(new RequestedRow(key, operation == Delete ? (ReadOnlyMemory<byte>?)null : value));
            else if (TransactionMeta.Parse(value.Span) is { } parsed)
                meta = parsed;
            else
                return isTransaction ? null : [];
        }

        // The node refuses a client's write of a name that it keeps for transactions.
        return rows.Any(row => row.UserKey.Span.StartsWith("!txn|"u8)) ? [] : rows.ToImmutable();
    }

    private static ImmutableArray<RequestedRow> OfCommands(List<byte[]> commands)
    {
        if (commands.Count != 1)
            return [];
        var arguments = new List<byte[]>();
        var cursor = new ByteCursor(commands[0]);
        while (cursor.TryField(out var field))
            arguments.Add(field.Bytes.ToArray());
        if (arguments.Count != 3 || !arguments[0].AsSpan().SequenceEqual("SET"u8))
            return [];
        return [new RequestedRow((byte[])[.. "!redis|str|"u8, .. arguments[1]], (byte[])[0xFF, 1, 0, .. arguments[2]])];
    }
}
