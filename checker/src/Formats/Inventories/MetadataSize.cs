namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>Sums the sizes of rows or files matching one format inventory entry, per disk and Raft group.</summary>
internal sealed class MetadataSize
{
    /// <summary>The most rows or files for which an inventory entry is suggested. More indicate client data.</summary>
    private const int MaxOfferedItems = 8;

    private readonly Dictionary<(string Node, string Label, ulong? Group), (Dictionary<string, long> Items, long Sum)>
        _disks = [];

    /// <summary>
    /// Adds an item and returns the disk's total bytes. Overwritten items count once, at their largest.
    /// </summary>
    public long Add((string Node, string Label, ulong? Group) disk, string name, long bytes)
    {
        var (items, sum) = _disks.TryGetValue(disk, out var seen) ? seen : (new(StringComparer.Ordinal), 0L);
        if (sum > InventoryLine.MaxMetadataBytes)
            return sum;
        var growth = Math.Max(0, bytes - items.GetValueOrDefault(name));
        items[name] = items.GetValueOrDefault(name) + growth;
        _disks[disk] = (items, sum + growth);
        return sum + growth;
    }

    /// <summary>Describes the unlisted items, suggesting an inventory entry only if they are few and small.</summary>
    public Unlisted Describe(string what, InventoryLine line) =>
        _disks.Values.All(disk => disk.Items.Count <= MaxOfferedItems)
        && line.WithRoomFor(_disks.Values.Select(disk => disk.Sum).DefaultIfEmpty().Max()) is { } limited
            ? new Unlisted(what, limited)
            : new Unlisted($"{what} (too much data for metadata)");
}
