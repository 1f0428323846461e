using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>Classifies Raft log entries by looking up their first byte in the format inventory.</summary>
internal static class EntryFormat
{
    /// <summary>Checks whether an entry writes no client data, such as a clock lease or key change.</summary>
    public static bool IsControl(ReadOnlySpan<byte> payload) =>
        Find(payload) is (EntryKind.Keys, _) or (EntryKind.Opaque, { Writes: null or [] });

    public static bool IsEncryption(ReadOnlySpan<byte> payload) => Find(payload).Kind == EntryKind.Keys;

    public static bool IsClockLease(ReadOnlySpan<byte> payload) => payload is [Magics.ClockLeaseTag, ..];

    public static bool HasRequests(ReadOnlySpan<byte> payload) =>
        Find(payload).Kind is EntryKind.Request or EntryKind.Batch;

    /// <summary>Describes the first unrecognized format element in an entry, or returns null.</summary>
    public static Unlisted? Unknown(ReadOnlySpan<byte> payload) => DecodedEntry.Inspect(payload).Unlisted;

    public static (EntryKind Kind, InventoryLine? Line) Find(ReadOnlySpan<byte> payload) =>
        payload.IsEmpty ? default : Inventory.Current.FindTag(payload[0]);
}
