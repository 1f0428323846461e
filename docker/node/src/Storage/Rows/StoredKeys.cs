using System.Text;
using Elastickv.Node.Codecs;

namespace Elastickv.Node.Storage.Rows;

/// <summary>Converts row keys to and from the bytes that files and associated data hold.</summary>
internal static class StoredKeys
{
    /// <summary>Begins metadata that has a value header and an envelope. The node handles it as version 0.</summary>
    public static ReadOnlySpan<byte> SealedMetadata => "!txn|meta|raft-control|"u8;

    private static ReadOnlySpan<byte> Tenant => "t\0\0\0\u0001/"u8;

    /// <summary>Returns a row's stored key. The empty key, an open bound of a scan, stays empty.</summary>
    public static ReadOnlySpan<byte> Encode(this KeyFormat format, ReadOnlySpan<byte> key) =>
        key.IsEmpty ? key : AddDrift(Format(format, key), isWhole: true);

    /// <exception cref="RowStoreException">The key is not of this format.</exception>
    public static ReadOnlySpan<byte> Decode(this KeyFormat format, ReadOnlySpan<byte> stored) =>
        Parse(format, RemoveDrift(stored));

    /// <summary>Visits the rows whose user key, or whose name as metadata, has a prefix.</summary>
    public static void ScanPrefix<TVisitor>(this IRowReader rows, ReadOnlySpan<byte> prefix, ref TVisitor visitor)
        where TVisitor : IRowVisitor, allows ref struct
    {
        var stored = rows.Keys == KeyFormat.Plain ? prefix
            : RowKey.IsMetadata(prefix) ? (byte[])[0, .. prefix]
            : [1, .. Escape(prefix)];
        stored = AddDrift(stored, isWhole: false);
        rows.Scan(stored, RowKey.AfterPrefix(stored), ref visitor);
    }

    /// <summary>Encodes a key, or the start of one, once more. Every variant keeps the order of keys.</summary>
    private static ReadOnlySpan<byte> AddDrift(ReadOnlySpan<byte> key, bool isWhole) => Drift.Current.Keys switch
    {
        1 => (byte[])[.. Tenant, .. key],
        2 => Escape(key),
        3 => Encoding.ASCII.GetBytes(Convert.ToHexString(key)),
        4 when isWhole => (byte[])[.. key, 0],
        _ => key,
    };

    private static ReadOnlySpan<byte> RemoveDrift(ReadOnlySpan<byte> stored) => Drift.Current.Keys switch
    {
        1 => stored[Tenant.Length..],
        2 => Unescape(stored, []),
        3 => Convert.FromHexString(stored),
        4 => stored[..^1],
        _ => stored,
    };

    private static ReadOnlySpan<byte> Format(KeyFormat format, ReadOnlySpan<byte> key)
    {
        if (format == KeyFormat.Plain)
            return key;
        if (!RowKey.IsVersion(key))
            return (byte[])[0, .. key];
        return key.StartsWith(SealedMetadata)
            ? (byte[])[0, .. RowKey.UserKey(key)]
            : [1, .. Escape(RowKey.UserKey(key)), 0, 1, .. key[^RowKey.SuffixSize..]];
    }

    private static ReadOnlySpan<byte> Parse(KeyFormat format, ReadOnlySpan<byte> stored) => stored switch
    {
        _ when format == KeyFormat.Plain => stored,
        [0, .. var name] => name.StartsWith(SealedMetadata) ? RowKey.Encode(name, 0) : name,
        [1, .. var key, 0, 1, _, _, _, _, _, _, _, _] => Unescape(key, stored[^RowKey.SuffixSize..]),
        _ => throw new RowStoreException($"store: invalid MVCC v2 key {Convert.ToHexString(stored)}"),
    };

    private static byte[] Escape(ReadOnlySpan<byte> key)
    {
        var escaped = new byte[key.Length + key.Count((byte)0)];
        var at = 0;
        foreach (var value in key)
        {
            escaped[at++] = value;
            if (value == 0)
                escaped[at++] = 0xFF;
        }

        return escaped;
    }

    private static ReadOnlySpan<byte> Unescape(ReadOnlySpan<byte> key, ReadOnlySpan<byte> timestamp)
    {
        var plain = new byte[key.Length + timestamp.Length];
        var length = 0;
        for (var at = 0; at < key.Length; at += key[at] == 0 ? 2 : 1)
            plain[length++] = key[at];
        timestamp.CopyTo(plain.AsSpan(length));
        return plain.AsSpan(0, length + timestamp.Length);
    }
}
