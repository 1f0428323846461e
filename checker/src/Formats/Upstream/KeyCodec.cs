namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>How a store encodes the keys of its rows. Checks see every key in its <see cref="Plain"/> form.</summary>
internal sealed class KeyCodec
{
    public const int TimestampSize = sizeof(ulong);

    /// <summary>
    /// The lowest possible first byte of the inverted timestamp that ends a versioned key. Unversioned internal keys
    /// have a lower byte at that position.
    /// </summary>
    private const byte FirstOfTimestamp = 0xF0;

    private readonly byte[] _comparer;

    private KeyCodec(ReadOnlySpan<byte> comparer) => _comparer = comparer.ToArray();

    /// <summary>MVCC v1: the name for metadata, and key ‖ inverted timestamp for a version.</summary>
    public static KeyCodec Plain { get; } = new("leveldb.BytewiseComparator"u8);

    /// <summary>
    /// MVCC v2: 00 ‖ name for metadata, and 01 ‖ key ‖ 00 01 ‖ inverted timestamp for a version, where each 00 of the
    /// key is followed by FF. <see cref="RowNames.SealedMetadata"/> is read as version 0.
    /// </summary>
    public static KeyCodec Comparable { get; } = new("elastickv.mvcc.memcomparable.v2"u8);

    /// <summary>The newest codec that the inventory knows, by the file that declares it.</summary>
    public static KeyCodec Newest =>
        Inventory.Current.Find(Topic.File, $"{DataPaths.Store}/{DataPaths.StoreFormat}") is null ? Plain : Comparable;

    private static ReadOnlySpan<byte> VersionZero => [0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF];

    /// <summary>Returns the codec whose comparer a store's options or format file names, or null.</summary>
    public static KeyCodec? FindNamedIn(ReadOnlySpan<byte> file) =>
        file.IndexOf(Comparable._comparer) >= 0 ? Newest : file.IndexOf(Plain._comparer) >= 0 ? Plain : null;

    public static bool EndsWithTimestamp(ReadOnlySpan<byte> key) =>
        key.Length >= TimestampSize && key[^TimestampSize] >= FirstOfTimestamp;

    /// <summary>Returns the plain form of a stored key, or null if this codec cannot have written it.</summary>
    public byte[]? Decode(ReadOnlySpan<byte> stored) => stored switch
    {
        _ when this == Plain => stored.ToArray(),
        [0, .. var name] when name.StartsWith(RowNames.SealedMetadata) => [.. name, .. VersionZero],
        [0, .. var name] when !EndsWithTimestamp(name) => name.ToArray(),
        [1, .. var key, 0, 1, _, _, _, _, _, _, _, _] => Unescape(key, stored[^TimestampSize..]),
        _ => null,
    };

    /// <summary>Returns the stored form of a version's key, or of the name of metadata.</summary>
    public byte[] Encode(byte[] plain) =>
        this == Plain ? plain
        : !EndsWithTimestamp(plain) ? [0, .. plain]
        : plain.StartsWith(RowNames.SealedMetadata) ? [0, .. plain[..^TimestampSize]]
        : [1, .. plain[..^TimestampSize].SelectMany(Escape), 0, 1, .. plain[^TimestampSize..]];

    private static byte[] Escape(byte value) => value == 0 ? [0, 0xFF] : [value];

    private static byte[]? Unescape(ReadOnlySpan<byte> key, ReadOnlySpan<byte> timestamp)
    {
        var zeros = key.Count((byte)0);
        if (key.Count([(byte)0, (byte)0xFF]) != zeros)
            return null;
        var plain = new byte[key.Length - zeros + TimestampSize];
        for (int from = 0, to = 0; from < key.Length; from += key[from] == 0 ? 2 : 1)
            plain[to++] = key[from];
        timestamp.CopyTo(plain.AsSpan(^TimestampSize));
        return plain;
    }
}
