using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Snapshots;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

internal sealed class SnapshotRows(DiskImage image, DiskFile file) : RowSource(image, file)
{
    private readonly SnapshotFile _snapshot = new(file);

    public override bool IsWhole => true;

    public override ulong? Index { get; } = SnapshotFile.IndexOf(file);

    /// <summary>The snapshot's header, once reading has begun.</summary>
    public SnapshotHeader? Header => _snapshot.Header;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen =>
        _snapshot.Damage is { } reason ? [(0, reason)] : [];

    public override IEnumerable<StoredRow> Read() => _snapshot.Rows();

    public override bool IsIntact() => SnapshotFile.IsIntact(File);
}
