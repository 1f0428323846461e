namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>Sums the sizes of rows or files matching one format inventory entry, per disk and Raft group.</summary>
internal sealed class MetadataSize
{
    /// <summary>The most bytes that may stay unread without a doubt: room for markers and digests, not data.</summary>
    public const int Harmless = 1024;

    /// <summary>
    /// The most unrecognized rows or files that the suite suggests declaring as metadata. A larger number indicates
    /// client data.
    /// </summary>
    private const int MaxOfferedItems = 8;

    private readonly Dictionary<(string Node, string Label, ulong? Group), (Dictionary<string, long> Items, long Sum)>
        _disks = [];

    /// <summary>
    /// Counts a row or file and returns the disk's total bytes. An overwritten one counts once, at its largest size.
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

    /// <summary>
    /// Describes unrecognized rows or files, and suggests declaring them as metadata if they are few and small.
    /// </summary>
    public Unlisted Describe(string what, InventoryLine line) =>
        _disks.Values.All(disk => disk.Items.Count <= MaxOfferedItems)
        && line.WithRoomFor(_disks.Values.Select(disk => disk.Sum).DefaultIfEmpty().Max()) is { } limited
            ? new Unlisted(what, limited)
            : new Unlisted($"{what} (too much data for metadata)");
}
