using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>The <see cref="UnfinishedTable.CandidateRows"/> of a table that begins at an offset of a file.</summary>
internal sealed class UnfinishedTableRows(DiskImage image, DiskFile file, DiskFile table, long start)
    : RowSource(image, file)
{
    public override bool IsWhole => false;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen => [];

    public override IEnumerable<StoredRow> Read() => UnfinishedTable.CandidateRows(table, start);
}
