using Elastickv.Jepsen.Checker.Formats.Wal;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Wal;

internal sealed class WalStopTests
{
    [TestCase("", ExpectedResult = "EndOfFile: the file ends after a whole record")]
    [TestCase("01", ExpectedResult = "TornTail: the file ends inside a length field")]
    [TestCase("0000000000000000 00", ExpectedResult = "Preallocated: only preallocated zeros follow")]
    [TestCase("0000000000000000 01", ExpectedResult = "Damaged: a length field is zero, but data follows")]
    [TestCase("0200000000000086 0804 0000000000", ExpectedResult = "TornTail: the file ends inside a record of 2 bytes")]
    [TestCase("0200000000000006 0804", ExpectedResult = "EndOfFile: the file ends after a whole record")]
    [TestCase("ffffff0300000000", ExpectedResult = "TornTail: the file ends inside a record of 67108863 bytes")]
    [TestCase("0000000400000000", ExpectedResult = "Damaged: a length field claims 67108864 bytes")]
    [TestCase("0200000000000000 0000", ExpectedResult = "TornTail: the last record was only partly written")]
    [TestCase("0200000000000000 0000 01", ExpectedResult = "Damaged: a frame of 2 bytes holds no record")]
    [TestCase("0200000000000000 0806", ExpectedResult = "Damaged: a frame of 2 bytes holds no record")]
    [TestCase("0300000000000000 0804 ff", ExpectedResult = "Damaged: a frame of 3 bytes holds no record")]
    [TestCase("0400000000000000 0804 2001", ExpectedResult = "Damaged: a frame of 4 bytes holds no record")]
    public string The_reason_why_reading_stopped_is_reported(string bytes) => Told(Hex(bytes));

    [TestCase(512, "", ExpectedResult = "TornTail: the last record was only partly written")]
    [TestCase(512, "01", ExpectedResult = "Damaged: a frame of 2007 bytes has a wrong checksum and holes")]
    [TestCase(513, "", ExpectedResult = "EndOfFile: the file ends after a whole record")]
    public string Only_a_whole_sector_of_zeros_is_a_hole(int at, string behind) =>
        Told(Changed([.. Little(2007), .. Hex("0802 1001"), .. Field(3, Filled(2000)), .. Hex(behind)], at, new byte[512]));

    private static string Told(byte[] file)
    {
        var segment = new WalSegment(FileOf(file));
        Assert.That(segment.Stop.Detail, Is.EqualTo("not read yet"));
        _ = segment.Records().Count();
        return $"{segment.Stop.Reason}: {segment.Stop.Detail}";
    }
}
