using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <summary>Finds the user keys that have a live value, whatever its type.</summary>
public static class AllKeys
{
    /// <summary>Every key once, in no order.</summary>
    public static IEnumerable<byte[]> Of(ReadView view) => StartingWith(view, []);

    /// <summary>Every key with a prefix once, in no order. Other strings are not read, and so not decrypted.</summary>
    internal static IEnumerable<byte[]> StartingWith(ReadView view, byte[] prefix)
    {
        byte[] stringRows = KeyLayout.String(default, default).ToArray();
        IEnumerable<byte[]> strings = view.Scan([.. stringRows, .. prefix])
            .Where(row => !StringBody.Parse(row.Value).IsExpired(view.NowMs))
            .Select(row => row.Key[stringRows.Length..]);

        // Rows that upstream's writers leave beside a meta row look like those of other keys: whether there is a value decides.
        IEnumerable<byte[]> collections =
        [
            .. Rows(view, KeyLayout.ListMeta(default, default), prefix),
            .. Sized(view, KeyLayout.HashMeta(default)),
            .. Sized(view, KeyLayout.SetMeta(default)),
            .. Sized(view, KeyLayout.SortedSetMeta(default)),
            .. Sized(view, KeyLayout.StreamMeta(default)),
        ];
        return strings.Concat(
            collections.Where(key => key.AsSpan().StartsWith(prefix) && Keyspace.TypeOf(view, key) != RedisType.None));
    }

    private static IEnumerable<byte[]> Rows(ReadView view, ReadOnlySpan<byte> prefix, byte[] keyPrefix)
    {
        byte[] begin = prefix.ToArray();
        return view.Scan([.. begin, .. keyPrefix]).Select(row => row.Key[begin.Length..]);
    }

    /// <summary>Keys that stand behind their length.</summary>
    private static IEnumerable<byte[]> Sized(ReadView view, byte[] emptyKey) => Rows(view, emptyKey.AsSpan(..^sizeof(int)), [])
        .Where(rest => rest.Length >= sizeof(int) && BinaryPrimitives.ReadInt32BigEndian(rest) == rest.Length - sizeof(int))
        .Select(rest => rest[sizeof(int)..]);
}
