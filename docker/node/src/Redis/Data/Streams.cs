namespace Elastickv.Node.Redis.Data;

/// <summary>
/// Stores Redis streams as one row per entry, in id order. An emptied stream keeps its metadata, since ids must keep
/// increasing.
/// </summary>
public static class Streams
{
    /// <summary>Reads a stream's metadata; null if it does not exist.</summary>
    public static StreamMeta? Meta(ReadView view, ReadOnlySpan<byte> key) => view.Get(KeyLayout.StreamMeta(key)) is { } row ? StreamMeta.Parse(row) : null;

    /// <summary>All entries in the order of their ids.</summary>
    public static IEnumerable<StreamEntry> Entries(ReadView view, ReadOnlySpan<byte> key)
    {
        byte[] prefix = KeyLayout.StreamEntry(key, default);
        return view.Scan(prefix).Select(row => StreamEntry.Parse(StreamId.Read(row.Key.AsSpan(prefix.Length)), row.Value));
    }

    public static void Add(WriteView view, ReadOnlySpan<byte> key, StreamEntry entry, long length)
    {
        view.Put(RowOf(key, entry.Id), entry.ToBytes());
        view.Put(KeyLayout.StreamMeta(key), new StreamMeta(entry.Id, length).ToBytes());
    }

    /// <summary>Removes the oldest entries.</summary>
    /// <returns>The number of entries removed.</returns>
    public static long Trim(WriteView view, ReadOnlySpan<byte> key, long most)
    {
        if (Meta(view.Read, key) is not { } meta || meta.Length <= most)
            return 0;
        long surplus = meta.Length - most;
        foreach (StreamEntry entry in Entries(view.Read, key).Take((int)Math.Min(surplus, int.MaxValue)).ToList())
            view.Delete(RowOf(key, entry.Id));
        view.Put(KeyLayout.StreamMeta(key), (meta with { Length = most }).ToBytes());
        return surplus;
    }

    /// <summary>Deletes the stream's rows. The caller must delete its TTL row.</summary>
    public static void Remove(WriteView view, ReadOnlySpan<byte> key)
    {
        Trim(view, key, 0);
        view.Delete(KeyLayout.StreamMeta(key));
    }

    private static byte[] RowOf(ReadOnlySpan<byte> key, StreamId id)
    {
        Span<byte> suffix = stackalloc byte[StreamId.Bytes];
        id.Write(suffix);
        return KeyLayout.StreamEntry(key, suffix);
    }
}
