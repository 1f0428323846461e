using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Rows;

/// <summary>A row of the writer registry (spec §5.1).</summary>
/// <param name="KeyId">The data key it is about.</param>
/// <param name="Node">The 16-bit node id in its key.</param>
/// <param name="FullNode">The 64-bit node id in its value.</param>
/// <param name="FirstSeen">The first epoch that was registered.</param>
/// <param name="LastSeen">The last epoch that was registered.</param>
internal sealed record RegistryRow(uint KeyId, ushort Node, ulong FullNode, ushort FirstSeen, ushort LastSeen)
{
    public long Offset { get; init; }

    /// <summary>The row key in printable form.</summary>
    public string Key { get; init; } = "";

    /// <summary>Whether a row's key ends with four bytes of a key id, a bar and two bytes of a node id.</summary>
    public static bool HasKnownKey(StoredRow row) =>
        row.Key.Span[(row.Layout?.Prefix.Length ?? 0)..] is [_, _, _, _, (byte)'|', _, _];

    /// <summary>Parses a raw row of kind <see cref="RowKind.Registry"/>; null when it is malformed.</summary>
    public static RegistryRow? Parse(StoredRow row)
    {
        var key = new ByteCursor(row.Key.Span[(row.Layout?.Prefix.Length ?? 0)..]);
        var value = new ByteCursor(row.Value.Span);
        if (!key.TryUInt32(out var keyId) || !key.TryByte(out var bar) || bar != '|' || !key.TryUInt16(out var node) || !key.IsEmpty)
            return null;
        if (!value.TryUInt64(out var full) || !value.TryUInt16(out var first) || !value.TryUInt16(out var last) || !value.IsEmpty)
            return null;
        return new RegistryRow(keyId, node, full, first, last) { Offset = row.Offset, Key = PrintableKey.Of(row.Key.Span) };
    }
}
