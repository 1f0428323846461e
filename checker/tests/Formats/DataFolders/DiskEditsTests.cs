using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class DiskEditsTests
{
    [Test]
    public void An_edited_row_of_a_real_store_passes_its_checksums()
    {
        var prefix = "!redis|str|"u8.ToArray();
        var image = Captured.Image("rotated");
        var rows = DiskEdits.FindRows(image, prefix).ToList();
        var values = rows.ConvertAll(row => row.Value.ToArray());
        values[0][1] ^= 1;

        var edited = DiskEdits.ReplaceValues(image, [(rows[0], values[0])]);

        Assert.That(DiskEdits.FindRows(edited, prefix).Select(row => row.Value.ToArray()), Is.EqualTo(values));
    }

    [Test]
    public void A_real_snapshot_gets_another_version_and_all_three_checksums()
    {
        var edited = DiskEdits.SetSnapshotVersion(Captured.WholeFolder(), '9')!;

        var token = edited.Files.Select(SnapshotToken.Of).OfType<SnapshotToken>().MaxBy(token => token.Index)!;
        var snapshot = edited.Files.Single(file => SnapshotFile.IndexOf(file) == token.Index);
        var bytes = Captured.Bytes(snapshot);
        Assert.That(bytes[..8], Is.EqualTo("EKVTHLC9"u8.ToArray()));
        Assert.That(SnapshotFile.IsIntact(snapshot), Is.True);
        Assert.That(Convert.ToHexString(bytes.AsSpan(^4)), Is.EqualTo($"{token.Checksum:X8}"));
    }
}
