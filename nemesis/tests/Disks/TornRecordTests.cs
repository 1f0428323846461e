using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Nemesis.Disks;

namespace Elastickv.Jepsen.Nemesis.Tests.Disks;

internal sealed class TornRecordTests
{
    /// <summary>One record: entry 7 of term 2.</summary>
    private static readonly byte[] Log = Convert.FromHexString("1800000000000000080210DACDCBBE041A0E0800100218072206010101010101");

    [Test]
    public void A_torn_record_keeps_the_log_entries_and_looks_like_a_crash([Values(0, 8192)] int preallocated)
    {
        var torn = TornRecord.Append(Image([.. Log, .. new byte[preallocated]]))!;
        var log = new WalLog(torn);

        Assert.That(log.Entries().Select(entry => entry.Index).ToList(), Is.EqualTo([7UL]));
        Assert.That((log.Stops[0].Stop.Reason, log.Stops[0].Stop.Offset), Is.EqualTo((WalStopReason.TornTail, (long)Log.Length)));
        Assert.That(log.Damage, Is.Empty);
        Assert.That(torn.Files[0].Read().AsSpan().LastIndexOfAnyExcept((byte)0), Is.EqualTo(511), "one whole sector reached the disk");
    }

    [Test]
    public void A_log_that_is_empty_or_torn_already_is_left_alone() =>
        Assert.That(new[] { Image([]), TornRecord.Append(Image(Log))! }.Select(TornRecord.Append), Is.All.Null);

    [Test]
    public void A_log_is_torn_in_a_folder_of_any_name()
    {
        const string Path = "data/n1/journal/0000000000000000-0000000000000000.wal";
        byte[] segment = [.. Convert.FromHexString("04000000000000840804100000000000"), .. Log];

        var torn = TornRecord.Append(new DiskImage("n1", "x", [DiskFile.Of(Path, segment)]))!;

        Assert.That(torn.Files.Single().Path, Is.EqualTo(Path));
        Assert.That(torn.Files.Single().Length, Is.GreaterThan(segment.Length));
    }

    private static DiskImage Image(byte[] segment) => new("n1", "x", [new DiskFile("data/n1/wal/0.wal", segment.Length, () => new MemoryStream(segment))]);
}
