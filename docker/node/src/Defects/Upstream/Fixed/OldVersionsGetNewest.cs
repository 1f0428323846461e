using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Upstream.Fixed;

/// <summary>Defect: a rewrite gives each old version of a key the newest value.</summary>
internal sealed class OldVersionsGetNewest() : Plantable("old-versions-get-newest")
{
    private (byte[] Key, byte[] Value) _newest = ([], []);

    public override NodeSeams Plant(NodeSeams seams) => seams with { RewriteValue = Choose };

    private byte[] Choose(byte[] row, byte[] value)
    {
        var newest = _newest;
        if (!RowKey.UserKey(row).SequenceEqual(newest.Key))
            _newest = newest = (RowKey.UserKey(row).ToArray(), value);
        return newest.Value;
    }
}
