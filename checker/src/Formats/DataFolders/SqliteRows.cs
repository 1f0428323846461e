using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>The rows of the reference node's store.</summary>
internal sealed class SqliteRows(DiskImage image, DiskFile database, DiskFile? wal) : RowSource(image, database)
{
    private readonly SqliteStore _store = new(database, wal);

    public override bool IsWhole => true;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen => _store.Damage;

    public override IEnumerable<StoredRow> Read()
    {
        var codec = StoreKeys.FindDeclared(Image, File) ?? KeyCodec.Plain;
        return _store.Rows().Select(found => found.Row.Decode(codec));
    }
}
