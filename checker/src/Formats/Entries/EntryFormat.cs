using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>Tells the kinds of log entries apart by their first byte (spec §6), and names formats that are not known.</summary>
internal static class EntryFormat
{
    private const byte Single = 0;
    private const byte Batch = 1;
    private const byte ClockLease = 2;
    private const byte LastOpcode = 5;
    private const byte LastReserved = 7;
    private const byte EncryptionVersion = 1;
    private const int TransactionField = 1, MutationField = 4;

    /// <summary>Whether an entry is a clock lease or concerns encryption: neither writes a client's value.</summary>
    public static bool IsControl(ReadOnlySpan<byte> payload) => payload is [>= ClockLease and <= LastOpcode, ..];

    public static bool IsEncryption(ReadOnlySpan<byte> payload) => payload is [> ClockLease and <= LastOpcode, ..];

    /// <summary>Names the unknown format that an entry has; null if it has none.</summary>
    public static string? Unknown(ReadOnlySpan<byte> payload) => payload switch
    {
        [> LastReserved and var opcode, ..] => $"the opcode {opcode:x2}",
        [> ClockLease and <= LastOpcode, > EncryptionVersion and var version, ..] => $"encryption entry version {version}",
        [Single, .. var request] => InRequest(request),
        [Batch, .. var requests] => InBatch(requests),
        _ => null,
    };

    private static string? InBatch(ReadOnlySpan<byte> batch)
    {
        var cursor = new ByteCursor(batch);
        while (cursor.TryField(out var field))
        {
            if (InRequest(field.Bytes) is { } unknown)
                return unknown;
        }

        return null;
    }

    private static string? InRequest(ReadOnlySpan<byte> request)
    {
        // Outside a transaction, a mutation with the metadata's key is a client's, and is refused.
        var cursor = new ByteCursor(request);
        var isTransaction = false;
        while (cursor.TryField(out var field))
        {
            isTransaction |= field.Number == TransactionField && field.Value != 0;
            if (field.Number == MutationField)
                return isTransaction ? InFirstMutation(field.Bytes) : null;
        }

        return null;
    }

    private static string? InFirstMutation(ReadOnlySpan<byte> mutation)
    {
        var cursor = new ByteCursor(mutation);
        var isMeta = false;
        while (cursor.TryField(out var field))
        {
            isMeta |= field.Number == 2 && field.Bytes.SequenceEqual(TransactionMeta.Key);
            if (isMeta && field.Number == 3 && TransactionMeta.IsOfUnknownFormat(field.Bytes))
                return $"transaction metadata version {field.Bytes[0]}"
                    + (field.Bytes[0] == 2 ? $" with the flags {field.Bytes[1]:x2}" : "");
        }

        return null;
    }
}
