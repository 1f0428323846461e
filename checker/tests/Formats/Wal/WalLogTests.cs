using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Wal;

internal sealed class WalLogTests
{
    [Test]
    public void Segments_are_read_in_order_and_the_preallocated_next_one_is_not()
    {
        var log = Log(("0000000000000001-0000000000000003", Segment(3, 4)), ("0000000000000000-0000000000000000", Segment(1, 2)));

        Assert.That(log.Entries().Select(entry => entry.Index), Is.EqualTo(new[] { 1UL, 2UL, 3UL, 4UL }));
        Assert.That(log.Damage, Is.Empty);
        Assert.That(log.Files.Select(file => file.Name), Has.None.Contains("tmp"));
    }

    [Test]
    public void A_torn_tail_is_allowed_only_at_the_end_of_the_last_segment()
    {
        var torn = Segment(1, 2)[..^4100];
        var inTheMiddle = Log(("0000000000000000-0000000000000000", torn), ("0000000000000001-0000000000000003", Segment(3, 4)));
        var atTheEnd = Log(("0000000000000000-0000000000000000", torn));

        Assert.That(inTheMiddle.Entries().Count() + atTheEnd.Entries().Count(), Is.EqualTo(3 + 1));
        Assert.That(inTheMiddle.Damage.Single().File.Name, Does.StartWith("0000000000000000-"));
        Assert.That(atTheEnd.Damage, Is.Empty);
    }

    [Test]
    public void A_snapshot_that_jumps_ahead_of_the_log_was_installed()
    {
        var own = new ForgedWal().Entry(1, 2, [1]).Entry(1, 3, [1]).Append(5, [0x08, 3, 0x10, 1]);
        var installed = new ForgedWal().Entry(1, 2, [1]).Append(5, [0x08, 9, 0x10, 1]).Entry(1, 10, [1]);

        var afterLostOnes = new ForgedWal().Entry(1, 2, [1]).Entry(1, 3, [1]).Entry(1, 4, [1]).Append(5, [0x08, 3, 0x10, 2]).Entry(2, 4, [1]);

        Assert.That(IsInstalled(own), Is.False);
        Assert.That(IsInstalled(installed), Is.True);
        Assert.That(IsInstalled(afterLostOnes), Is.True, "the log was longer, but of another term");
    }

    /// <summary>Seen in a run whose nodes keep 100 entries: a segment was begun at entry 12, when the newest snapshot was that of entry 9.</summary>
    [TestCase(20u, false)]
    [TestCase(9u, true)]
    public void Entries_covered_by_a_later_snapshot_are_not_a_hole(uint laterSnapshot, bool isHole)
    {
        var wal = new ForgedWal().Append(5, [0x08, 9, 0x10, 1]);
        for (var index = 12u; index <= 20; index++)
            wal.Entry(1, index, [1]);
        var log = Log(("0000000000000001-000000000000000c", wal.Append(5, [0x08, (byte)laterSnapshot, 0x10, 1]).ToArray()));
        _ = log.Entries().Count();

        Assert.That(log.Holes(), isHole ? Is.EqualTo(new[] { (10UL, 11UL) }) : Is.Empty);
    }

    [Test]
    public void A_segment_that_is_missing_is_a_hole_whatever_snapshots_there_are()
    {
        var log = Log(
            ("0000000000000000-0000000000000000", Segment(1, 2)),
            ("0000000000000002-0000000000000005", new ForgedWal().Entry(1, 5, [1]).Append(5, [0x08, 5, 0x10, 1]).ToArray()));
        _ = log.Entries().Count();

        Assert.That(log.Holes(), Is.EqualTo(new[] { (3UL, 4UL) }));
    }

    private static bool IsInstalled(ForgedWal wal)
    {
        var log = Log(("0000000000000000-0000000000000000", wal.ToArray()));
        _ = log.Entries().Count();
        return log.InstalledSnapshot;
    }

    private static byte[] Segment(ulong first, ulong second) => new ForgedWal().Entry(1, first, [1, 2, 3]).Entry(1, second, [4, 5, 6]).ToArray();

    private static WalLog Log(params (string Name, byte[] Content)[] segments)
    {
        var disk = new Disk("n1").With("data/n1/wal/0.tmp", new byte[1000]);
        foreach (var (name, content) in segments)
            disk.With($"data/n1/wal/{name}.wal", content);
        return new WalLog(disk.Image);
    }
}
