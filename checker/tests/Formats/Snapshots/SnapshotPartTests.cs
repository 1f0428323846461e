using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Snapshots;

internal sealed class SnapshotPartTests
{
    private const string Zero = "0000000000000000";
    private const string One = "0100000000000000";
    private const string Versions = "01000000 00000000" + One + Zero;

    [TestCase("EKVTHLC", "", true, ExpectedResult = "it is too short for a snapshot")]
    [TestCase("EKVTHLC1", "00", true, ExpectedResult = "it ends inside its header")]
    [TestCase("EKVTHLC2", "00", true, ExpectedResult = "it ends inside its header")]
    [TestCase("EKVTHLC3", "", false, ExpectedResult = "its header has the unknown version byte 33")]
    [TestCase("EKVTHLC1", Zero, true, ExpectedResult = "it ends after its header")]
    [TestCase("EKVTHLC2", "000f" + Zero + Zero, false, ExpectedResult = "its header has the invalid length 15")]
    [TestCase("EKVTHLC2", "0400", true, ExpectedResult = "its header has the invalid length 1024")]
    [TestCase("EKVTHLC2", "0401", false, ExpectedResult = "its header has the invalid length 1025")]
    [TestCase("EKVPBBL1", "00", true, ExpectedResult = "it ends inside its store part's header")]
    [TestCase("EKVPBBL1", One, false, ExpectedResult = null)]
    [TestCase("EKVPBBL1", One + "0000000400000000", true, ExpectedResult = "the row at offset 16 extends beyond the file")]
    [TestCase("EKVPBBL1", One + "0100000400000000", false, ExpectedResult = "the row at offset 16 extends beyond the file")]
    [TestCase("EKVMVCC2", "01000000 00000000" + One, true, ExpectedResult = "it ends inside its store part's header")]
    [TestCase("EKVMVCC2", "02000000 00000000" + One + Zero, false, ExpectedResult = "its store part (EKVMVCC2) has version 2, which is not supported")]
    [TestCase("EKVMVCC2", Versions + Zero + "0100100000000000", false, ExpectedResult = "the key at offset 32 is malformed or extends beyond the file")]
    [TestCase("EKVMVCC2", Versions + Zero + "0000100000000000", true, ExpectedResult = "a version of the key at offset 32 is malformed or extends beyond the file")]
    [TestCase("EKVMVCC2", Versions + Zero + One + One + "02" + Zero + Zero, false, ExpectedResult = "a version of the key at offset 32 is malformed or extends beyond the file")]
    [TestCase("EKVSSTI1", Zero, false, ExpectedResult = "the manifest of its tables is malformed")]
    [TestCase("EKVSSTI1", "0000000001000000", true, ExpectedResult = "the manifest of its tables is malformed")]
    [TestCase("EKVSSTI1", "0000000001000001", false, ExpectedResult = "the manifest of its tables is malformed")]
    [TestCase("EKVSSTI1", "0000000000000001" + Zero + Zero + Zero + Zero + "31", false, ExpectedResult = "the manifest of its tables has a wrong checksum")]
    public string? A_truncated_snapshot_is_distinguished_from_a_malformed_one(string magic, string rest, bool isCut)
    {
        var file = FileOf(WithFooter([.. Utf8(magic), .. Hex(rest)]));
        var snapshot = new SnapshotFile(file);

        Assert.That((SnapshotFile.Begins(file), SnapshotFile.IsIntact(file), snapshot.Rows().Count(), snapshot.IsCut), Is.EqualTo((true, true, 0, isCut)));
        Assert.That(TablesPart.Of(file), Is.Empty);
        return snapshot.Damage;
    }

    [Test]
    public void A_version_becomes_a_row_with_its_expiry()
    {
        var row = new SnapshotFile(FileOf(WithFooter([.. "EKVMVCC2"u8, .. Hex(Versions + One + "6b" + One + One + "00 0900000000000000" + One + "76")]))).Rows().Single();

        Assert.That((row.Key.ToArray(), row.Value.ToArray(), row.Offset), Is.EqualTo((Sealer.RowKey("k", 1), Sealer.Clear("k", 1, "v"u8, 9).Value, 49L)));
    }

    [TestCase("000000", false, null)]
    [TestCase("00000000", true, 0u)]
    [TestCase("00000001", false, 1u)]
    public void The_last_four_bytes_are_the_checksum(string bytes, bool isIntact, uint? checksum)
    {
        var file = FileOf(Hex(bytes));

        Assert.That((SnapshotFile.Begins(file), SnapshotFile.IsIntact(file), SnapshotFile.ChecksumOf(file)), Is.EqualTo((false, isIntact, checksum)));
    }

    [Test]
    public void A_cursor_does_not_go_beyond_the_end()
    {
        using var cursor = new SnapshotCursor(FileOf([1, 2, 3]));

        Assert.That((cursor.TrySkip(1, _ => { }), cursor.TryNumber(out _), cursor.IsTruncated, cursor.CheckFooter()), Is.EqualTo((false, false, true, "its checksum is missing")));
    }

    [Test]
    public void A_deletion_becomes_a_tombstone()
    {
        Assert.That(new SnapshotFile(FileOf(ForgedSnapshot.OfVersions(1, ("k", [(1, true, [])])))).Rows().Single().Header.IsTombstone, Is.True);
    }
}
