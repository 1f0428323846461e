using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Storage.Mvcc;

/// <summary>Detects versions written after a timestamp, without decrypting them.</summary>
internal static class RowChanges
{
    public static bool Exist(IRowReader rows, ReadOnlySpan<byte> key, bool isPrefix, ulong since)
    {
        var visitor = new Finder(isPrefix ? null : key.Length, since);
        if (isPrefix)
        {
            rows.ScanPrefix(key, ref visitor);
        }
        else if (rows.GreatestTimestamp > since)
        {
            var newest = rows.Keys.Encode(RowKey.Encode(key, rows.GreatestTimestamp));
            rows.Scan(newest, rows.Keys.Encode(RowKey.Encode(key, since)), ref visitor);
        }

        return visitor.Found;
    }

    private struct Finder(int? keyLength, ulong since) : IRowVisitor
    {
        public bool Found { get; private set; }

        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            Found = RowKey.IsVersion(key)
                && (keyLength is null || RowKey.UserKey(key).Length == keyLength)
                && RowKey.CommitTimestamp(key) > since;
            return !Found;
        }
    }
}
