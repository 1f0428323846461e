using System.Text;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Values;

/// <summary>What a row says of a Redis string, once opened.</summary>
/// <param name="Key">The user's key.</param>
/// <param name="Value">The value that a client wrote and that it holds; null if it holds none that is known.</param>
/// <param name="Length">How many bytes the string has: more than the value if that stands inside it.</param>
internal readonly record struct OpenedRow(string Key, WrittenValue? Value, int Length)
{
    /// <summary>Opens a row, whatever its state bits say; null when it is no version of a string that anybody kept account of.</summary>
    public static OpenedRow? Of(StoredRow row, KeyRing ring, WrittenValues written)
    {
        if (row.Kind != RowKind.Version || !StringValue.TryKey(row.UserKey.Span, out var bytes))
            return null;
        var key = Encoding.UTF8.GetString(bytes);
        if (!written.Knows(key))
            return null;
        var plain = TryOpen(row, ring, out var opened) ? opened : row.Body.Span;
        return StringValue.TryValue(plain, out var value) ? new OpenedRow(key, written.Find(key, value), value.Length) : new OpenedRow(key, Value: null, 0);
    }

    /// <summary>The plaintext of a sealed row, valid until the next envelope is opened.</summary>
    public static bool TryOpen(StoredRow row, KeyRing ring, out ReadOnlySpan<byte> plain)
    {
        plain = default;
        var envelope = new Envelope(row.Body);
        return Envelope.Fits(row.Body) && envelope is { HasStorageVersion: true, Flag: <= Envelope.Compressed }
            && ring.Find(envelope.KeyId) is { } key
            && ring.TryOpen(key, envelope, AssociatedData.OfStorage(envelope, row.Key.Span, AssociatedData.SealedHeader(row.Value.Span[..RowHeader.Size])), out plain)
            && CompressedBody.TryUnpack(envelope, ref plain);
    }
}
