using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.DataFolders;

/// <summary>
/// The rows recovered by <see cref="UnfinishedTable.CandidateRows"/> from an incomplete SSTable at offset <c>start</c>
/// of a file.
/// </summary>
internal sealed class UnfinishedTableRows(DiskImage image, DiskFile file, DiskFile table, long start)
    : RowSource(image, file)
{
    public override bool IsWhole => false;

    protected override IEnumerable<(long Offset, string Reason)> DamageSeen => [];

    public override IEnumerable<StoredRow> Read()
    {
        var codec = StoreKeys.Choose(Image, File, UnfinishedTable.CandidateRows(table, start).Select(row => row.Key));
        return UnfinishedTable.CandidateRows(table, start).Select(row => row.Decode(codec));
    }
}
