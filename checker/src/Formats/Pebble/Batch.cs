using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Parses a Pebble write batch: LE8 first sequence number ‖ LE4 count ‖ operations, each with a kind, a key and usually
/// a value.
/// </summary>
internal static class Batch
{
    private const int HeaderSize = 12;

    /// <summary>
    /// Parses a batch's operations. Returns false at the first malformed one, keeping those before it.
    /// </summary>
    public static bool TryRead(ReadOnlyMemory<byte> batch, long offset, List<PebbleOperation> operations)
    {
        if (batch.Length < HeaderSize)
            return false;
        var sequence = BinaryPrimitives.ReadUInt64LittleEndian(batch.Span);
        var cursor = new ByteCursor(batch.Span[HeaderSize..]);
        while (!cursor.IsEmpty)
        {
            if (!cursor.TryByte(out var kind) || !cursor.TryPrefixed(out var key))
                return false;
            ReadOnlySpan<byte> value = default;
            if (HasValue((PebbleOperationKind)kind) is not { } hasValue || (hasValue && !cursor.TryPrefixed(out value)))
                return false;
            if ((PebbleOperationKind)kind == PebbleOperationKind.LogData)
                continue;
            operations.Add(new PebbleOperation((PebbleOperationKind)kind, key.ToArray(), value.ToArray(), sequence++, offset));
        }

        return true;
    }

    private static bool? HasValue(PebbleOperationKind kind) => kind switch
    {
        PebbleOperationKind.Delete or PebbleOperationKind.SingleDelete or PebbleOperationKind.LogData or PebbleOperationKind.IngestTable => false,
        PebbleOperationKind.Set or PebbleOperationKind.Merge or PebbleOperationKind.SetWithDelete or PebbleOperationKind.RangeDelete
            or PebbleOperationKind.DeleteSized or PebbleOperationKind.RangeKeySet or PebbleOperationKind.RangeKeyUnset or PebbleOperationKind.RangeKeyDelete => true,
        _ => null,
    };
}
