namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>The formats whose versions the inventory lists.</summary>
internal static class Versions
{
    public const string Sidecar = "sidecar", StorageEnvelope = "storage-envelope", RaftEnvelope = "raft-envelope";
    public const string Peers = "peers";
    public const string Transaction = "transaction", RedisString = "string", Snapshot = "snapshot", Pebble = "pebble";

    /// <inheritdoc cref="Inventory.FindVersion"/>
    public static int? Find(string format, int version) => Inventory.Current.FindVersion(format, version);

    public static int FindNewest(string format) =>
        Enumerable.Range(0, 256).Last(version => Inventory.Shipped.FindVersion(format, version) is not null);

    /// <summary>
    /// Suggests an inventory entry that treats a newer version like the latest known one. Returns null for other
    /// versions.
    /// </summary>
    public static InventoryLine? Suggest(string format, int version) =>
        version > FindNewest(format) && version <= byte.MaxValue
            ? new(Topic.Version, [$"{format} {version}"]) { Like = $"{format} {FindNewest(format)}" }
            : null;
}
