using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <summary>Finds the user keys that have a live value, whatever its type.</summary>
public static class AllKeys
{
    /// <summary>Enumerates all live keys, in no particular order.</summary>
    public static IEnumerable<byte[]> Of(ReadView view) => StartingWith(view, []);

    /// <summary>Enumerates live keys with a prefix, unordered, without decrypting other strings.</summary>
    internal static IEnumerable<byte[]> StartingWith(ReadView view, byte[] prefix)
    {
        byte[] stringRows = KeyLayout.String(default, default).ToArray();
        IEnumerable<byte[]> strings = view.Scan([.. stringRows, .. prefix])
            .Where(row => !StringBody.Parse(row.Value).IsExpired(view.NowMs))
            .Select(row => row.Key[stringRows.Length..]);

        // Upstream's delta rows can look like other keys' meta rows, so check that a value exists.
        IEnumerable<byte[]> collections =
        [
            .. Rows(view, KeyLayout.ListMeta(default, default), prefix),
            .. LengthPrefixedKeys(view, KeyLayout.HashMeta(default)),
            .. LengthPrefixedKeys(view, KeyLayout.SetMeta(default)),
            .. LengthPrefixedKeys(view, KeyLayout.SortedSetMeta(default)),
            .. LengthPrefixedKeys(view, KeyLayout.StreamMeta(default)),
        ];
        return strings.Concat(
            collections.Where(key => key.AsSpan().StartsWith(prefix) && Keyspace.TypeOf(view, key) != RedisType.None));
    }

    private static IEnumerable<byte[]> Rows(ReadView view, ReadOnlySpan<byte> prefix, byte[] keyPrefix)
    {
        byte[] begin = prefix.ToArray();
        return view.Scan([.. begin, .. keyPrefix]).Select(row => row.Key[begin.Length..]);
    }

    /// <summary>Enumerates the user keys of meta rows that store them length-prefixed.</summary>
    private static IEnumerable<byte[]> LengthPrefixedKeys(ReadView view, byte[] emptyKey) => Rows(view, emptyKey.AsSpan(..^sizeof(int)), [])
        .Where(rest => rest.Length >= sizeof(int) && BinaryPrimitives.ReadInt32BigEndian(rest) == rest.Length - sizeof(int))
        .Select(rest => rest[sizeof(int)..]);
}
