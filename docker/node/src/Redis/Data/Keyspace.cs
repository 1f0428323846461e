using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <summary>Type lookup, expiry and deletion for Redis keys of any type.</summary>
public static class Keyspace
{
    /// <summary>Type of the live value, or <see cref="RedisType.None"/>.</summary>
    public static RedisType TypeOf(ReadView view, ReadOnlySpan<byte> key)
    {
        RedisType stored = StoredType(view, key, out long expiresAt);
        return IsExpired(expiresAt, view.NowMs) ? RedisType.None : stored;
    }

    /// <summary>Deletes the key if it has expired, then returns its type.</summary>
    public static RedisType Open(WriteView view, ReadOnlySpan<byte> key) => Open(view, key, out _);

    /// <summary>
    /// Deletes the key if expired, then returns its type and whether it has a TTL, with a single decryption.
    /// </summary>
    internal static RedisType Open(WriteView view, ReadOnlySpan<byte> key, out bool hasTtl)
    {
        RedisType stored = StoredType(view.Read, key, out long expiresAt);
        bool isOver = IsExpired(expiresAt, view.NowMs);
        hasTtl = stored != RedisType.None && expiresAt != 0 && !isOver;
        if (!isOver)
            return stored;
        Remove(view, key, stored, expiresAt);
        return RedisType.None;
    }

    /// <summary>Removes a live or expired value of any type.</summary>
    /// <returns>Whether an unexpired value existed.</returns>
    public static bool Remove(WriteView view, ReadOnlySpan<byte> key)
    {
        RedisType stored = StoredType(view.Read, key, out long expiresAt);
        Remove(view, key, stored, expiresAt);
        return stored != RedisType.None && !IsExpired(expiresAt, view.NowMs);
    }

    /// <summary>Returns an existing key's expiry in Unix milliseconds; 0 for none.</summary>
    public static long ExpiresAt(ReadView view, ReadOnlySpan<byte> key)
    {
        StoredType(view, key, out long expiresAt);
        return expiresAt;
    }

    /// <summary>Sets a live key's expiry in Unix milliseconds; 0 removes it.</summary>
    public static void SetExpiry(WriteView view, ReadOnlySpan<byte> key, RedisType type, long expiresAt)
    {
        if (type == RedisType.String)
            Strings.SetExpiry(view, key, expiresAt);
        else
            WriteTtl(view, key, expiresAt, hadTtl: true);
    }

    /// <summary>Keeps the TTL row of a key in step with its value.</summary>
    internal static void WriteTtl(WriteView view, ReadOnlySpan<byte> key, long expiresAt, bool hadTtl)
    {
        if (expiresAt == 0 && !hadTtl)
            return;
        ReadOnlySpan<byte> row = KeyLayout.Ttl(key, stackalloc byte[KeyLayout.StackBytes]);
        if (expiresAt == 0)
        {
            view.Delete(row);
            return;
        }

        Span<byte> value = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(value, expiresAt);
        view.Put(row, value);
    }

    private static RedisType StoredType(ReadView view, ReadOnlySpan<byte> key, out long expiresAt)
    {
        if (Strings.TryRead(view, key, out StringBody body))
        {
            expiresAt = body.ExpiresAt;
            return RedisType.String;
        }

        RedisType type = CollectionType(view, key);
        expiresAt = type == RedisType.None ? 0 : ReadTtl(view, key);
        return type;
    }

    private static RedisType CollectionType(ReadView view, ReadOnlySpan<byte> key)
    {
        if (Lists.Meta(view, key).Length > 0)
            return RedisType.List;
        if (Hashes.Length(view, key) > 0)
            return RedisType.Hash;
        if (Sets.Length(view, key) > 0)
            return RedisType.Set;
        if (SortedSets.Length(view, key) > 0)
            return RedisType.SortedSet;
        return Streams.Meta(view, key) is null ? RedisType.None : RedisType.Stream;
    }

    private static long ReadTtl(ReadView view, ReadOnlySpan<byte> key)
    {
        byte[]? row = view.Get(KeyLayout.Ttl(key, stackalloc byte[KeyLayout.StackBytes]));
        if (row is null)
            return 0;
        return row.Length == sizeof(long) ? BinaryPrimitives.ReadInt64BigEndian(row) : throw new CorruptValueException($"ttl of {row.Length} bytes");
    }

    private static void Remove(WriteView view, ReadOnlySpan<byte> key, RedisType type, long expiresAt)
    {
        switch (type)
        {
            case RedisType.None:
                return;
            case RedisType.String:
                Strings.Remove(view, key);
                break;
            case RedisType.List:
                Lists.Remove(view, key);
                break;
            case RedisType.Hash:
                Hashes.Remove(view, key);
                break;
            case RedisType.Set:
                Sets.Remove(view, key);
                break;
            case RedisType.SortedSet:
                SortedSets.Remove(view, key);
                break;
            case RedisType.Stream:
                Streams.Remove(view, key);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(type), type, "unknown type");
        }

        WriteTtl(view, key, 0, hadTtl: expiresAt != 0);
    }

    private static bool IsExpired(long expiresAt, long nowMs) => expiresAt != 0 && expiresAt <= nowMs;
}
