namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>Decodes Pebble's columnar data, index and metadata blocks.</summary>
/// <remarks>Every member throws <see cref="InvalidDataException"/> if the block is malformed.</remarks>
internal static class ColumnEntries
{
    /// <summary>The size of the maximum-key-length field that starts a data block.</summary>
    private const int DataHeader = sizeof(uint);

    /// <summary>
    /// The number of data block columns: key prefix, key suffix, trailer, prefix-changed, value, is-external and
    /// is-obsolete.
    /// </summary>
    private const int DataColumns = 7;

    /// <summary>
    /// Decodes a data block with Pebble's default key schema. Externally stored values are returned as handles.
    /// </summary>
    public static List<(byte[] Key, ulong Trailer, ReadOnlyMemory<byte> Value, bool IsHandle)> OfData(ReadOnlyMemory<byte> content)
    {
        var block = new ColumnBlock(content, DataHeader);
        if (block.Columns != DataColumns)
            throw new InvalidDataException($"has {block.Columns} columns, a key schema that is not supported");
        var (prefixes, suffixes, trailers) = (block.PrefixedBytes(0), block.Bytes(1), block.Numbers(2));
        var (values, areHandles) = (block.Bytes(4), block.Bits(5));
        return
        [
            .. prefixes.Select((prefix, row) =>
                ((byte[])[.. prefix, .. suffixes[row].Span], trailers[row], values[row], areHandles[row]))
        ];
    }

    /// <summary>
    /// Returns the block locations in an index block, whose columns are separator, offset, length and properties.
    /// </summary>
    public static List<(ulong Offset, ulong Length)> OfIndex(ReadOnlyMemory<byte> content)
    {
        var block = new ColumnBlock(content, 0);
        return [.. block.Numbers(1).Zip(block.Numbers(2))];
    }

    /// <summary>The names and values of a metaindex or of a block of properties.</summary>
    public static List<(byte[] Key, ReadOnlyMemory<byte> Value)> OfNames(ReadOnlyMemory<byte> content)
    {
        var block = new ColumnBlock(content, 0);
        return [.. block.Bytes(0).Select(name => name.ToArray()).Zip(block.Bytes(1))];
    }
}
