namespace Elastickv.Node.Redis.Data;

/// <summary>Copies a Redis value of any type, with its expiry, to an unused key.</summary>
internal static class ValueCopy
{
    public static void Copy(WriteView view, RedisType type, ReadOnlySpan<byte> from, ReadOnlySpan<byte> to)
    {
        long expiresAt = Keyspace.ExpiresAt(view.Read, from);
        switch (type)
        {
            case RedisType.String when Strings.TryRead(view.Read, from, out StringBody body):
                Strings.Write(view, to, body.Value, expiresAt, hadTtl: false);
                return;
            case RedisType.List:
                ListMeta meta = Lists.Meta(view.Read, from);
                for (long sequence = meta.Head; sequence < meta.Tail; sequence++)
                    Lists.PutItem(view, to, sequence, Lists.Item(view.Read, from, sequence));
                Lists.PutMeta(view, to, meta);
                break;
            case RedisType.Hash:
                CopyRows(view, KeyLayout.HashField(from, default), KeyLayout.HashField(to, default));
                Hashes.PutLength(view, to, Hashes.Length(view.Read, from));
                break;
            case RedisType.Set:
                CopyRows(view, KeyLayout.SetMember(from, default), KeyLayout.SetMember(to, default));
                Sets.PutLength(view, to, Sets.Length(view.Read, from));
                break;
            case RedisType.SortedSet:
                CopyRows(view, KeyLayout.SortedSetMember(from, default), KeyLayout.SortedSetMember(to, default));
                CopyRows(view, KeyLayout.SortedSetScore(from, default), KeyLayout.SortedSetScore(to, default));
                SortedSets.PutLength(view, to, SortedSets.Length(view.Read, from));
                break;
            case RedisType.Stream:
                CopyRows(view, KeyLayout.StreamEntry(from, default), KeyLayout.StreamEntry(to, default));
                view.Put(KeyLayout.StreamMeta(to), view.Read.Get(KeyLayout.StreamMeta(from)));
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(type), type, "the key holds no such value");
        }

        Keyspace.WriteTtl(view, to, expiresAt, hadTtl: false);
    }

    private static void CopyRows(WriteView view, byte[] fromPrefix, byte[] toPrefix)
    {
        foreach ((byte[] key, byte[] value) in view.Read.Scan(fromPrefix).ToList())
            view.Put([.. toPrefix, .. key.AsSpan(fromPrefix.Length)], value);
    }
}
