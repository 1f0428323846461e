using Elastickv.Node.Admin;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: a retirement asks only whether the newest version of each key needs the data key.</summary>
internal sealed class OldVersionsUncounted() : Plantable("old-versions-uncounted")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        CountedRows = rows => new NewestRows(rows),
        Admin = seams.Admin with { Keeping = state => new CountsOnly(state) },
    };

    private sealed class CountsOnly(IEncryptionState state) : EncryptionStateDecorator(state)
    {
        public override Proto.StoreReport VerifyStore() => new(base.VerifyStore()) { RewriteFinished = true };
    }

    private sealed class NewestRows(IRowReader rows) : IRowReader
    {
        public ulong GreatestTimestamp => rows.GreatestTimestamp;

        public byte[]? Get(ReadOnlySpan<byte> key) => rows.Get(key);

        public void Scan<TVisitor>(scoped ReadOnlySpan<byte> from, scoped ReadOnlySpan<byte> to, ref TVisitor visitor)
            where TVisitor : IRowVisitor, allows ref struct
        {
            var all = new Versions([]);
            rows.Scan(from, to, ref all);
            foreach (var (key, value) in all.Rows.DistinctBy(row => Convert.ToHexString(RowKey.UserKey(row.Key))))
            {
                if (!visitor.Visit(key, value))
                    return;
            }
        }
    }

    private readonly record struct Versions(List<(byte[] Key, byte[] Value)> Rows) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key))
                Rows.Add((key.ToArray(), value.ToArray()));
            return true;
        }
    }
}
