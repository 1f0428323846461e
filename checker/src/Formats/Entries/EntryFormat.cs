using Elastickv.Jepsen.Checker.Formats.Inventories;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>Tells the kinds of log entries apart by their first byte, which the inventory lists.</summary>
internal static class EntryFormat
{
    /// <summary>Whether an entry writes no client's value, as a clock lease or a change of keys.</summary>
    public static bool IsControl(ReadOnlySpan<byte> payload) =>
        Find(payload) is (EntryKind.Keys, _) or (EntryKind.Opaque, { Writes: null or [] });

    public static bool IsEncryption(ReadOnlySpan<byte> payload) => Find(payload).Kind == EntryKind.Keys;

    public static bool HasRequests(ReadOnlySpan<byte> payload) =>
        Find(payload).Kind is EntryKind.Request or EntryKind.Batch;

    /// <summary>The unknown format that an entry has; null if it has none.</summary>
    public static Unlisted? Unknown(ReadOnlySpan<byte> payload) => DecodedEntry.Inspect(payload).Unlisted;

    public static (EntryKind Kind, InventoryLine? Line) Find(ReadOnlySpan<byte> payload) =>
        payload.IsEmpty ? default : Inventory.Current.FindTag(payload[0]);
}
