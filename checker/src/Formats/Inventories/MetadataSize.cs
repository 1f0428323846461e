namespace Elastickv.Jepsen.Checker.Formats.Inventories;

/// <summary>Adds up the rows or files that one line matches, separately for each disk and Raft group.</summary>
internal sealed class MetadataSize
{
    /// <summary>More rows or files than this grow with the clients' data, so no line is offered for them.</summary>
    private const int MaxOfferedItems = 8;

    private readonly Dictionary<(string Node, string Label, ulong? Group), (Dictionary<string, long> Items, long Sum)>
        _disks = [];

    /// <summary>Returns the sum so far. An item that was overwritten counts once, at its largest.</summary>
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

    /// <summary>Describes the items, with a line only if they are few and small enough for metadata.</summary>
    public Unlisted Describe(string what, InventoryLine line) =>
        _disks.Values.All(disk => disk.Items.Count <= MaxOfferedItems)
        && line.WithRoomFor(_disks.Values.Select(disk => disk.Sum).DefaultIfEmpty().Max()) is { } limited
            ? new Unlisted(what, limited)
            : new Unlisted($"{what} (too much data for metadata)");
}
