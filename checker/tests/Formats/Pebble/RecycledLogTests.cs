using Elastickv.Jepsen.Checker.Disks.Accounts;
using Elastickv.Jepsen.Checker.Formats.Pebble;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Pebble;

/// <summary>A file that held log 2 and now holds log 7.</summary>
internal sealed class RecycledLogTests
{
    private static readonly byte[] Older = [.. new ForgedPebbleLog(2).Batch(1, ([1], RawBytes.Noise(70_000))).ToArray(), .. EndMark(2)];

    /// <summary>The new log is empty, ends in a block that one old chunk fills, or ends within the last old chunk.</summary>
    [TestCase(0, true)]
    [TestCase(100, true)]
    [TestCase(100, false)]
    [TestCase(67_000, true)]
    [TestCase(67_000, false)]
    public void What_is_left_of_the_older_log_is_neither_damage_nor_unexplained(int length, bool isClosed)
    {
        var own = length == 0 ? [] : new ForgedPebbleLog(7).Batch(9, ([2], RawBytes.Filled(length))).ToArray();
        var file = RawBytes.FileOf(RawBytes.Changed(Older, 0, [.. own, .. isClosed ? EndMark(7) : []]), "fsm.db/000007.log");
        var log = new LogFile(file);

        Assert.That(log.Operations().Select(operation => operation.Value.Length), Is.EqualTo(length == 0 ? [] : (int[])[length]));
        Assert.That(log.Damage, Is.Empty);
        Assert.That(new AccountChecker().Check(Sketch.RunOf(RawBytes.ImageOf(file)), CancellationToken.None).Findings.Said(), Is.Empty);
    }

    [Test]
    public void Bytes_after_the_end_of_the_older_log_stay_unexplained()
    {
        var file = RawBytes.FileOf([.. RawBytes.Changed(Older, 0, EndMark(7)), .. RawBytes.Noise(100)], "fsm.db/000007.log");

        var found = new AccountChecker().Check(Sketch.RunOf(RawBytes.ImageOf(file)), CancellationToken.None).Findings;

        Assert.That(found.Select(one => (one.Kind, one.Offset)), Is.EqualTo(new[] { ("bytes-unexplained", (long?)Older.Length) }));
    }

    private static byte[] EndMark(byte log) => [0, 0, 0, 0, 0, 0, 5, (byte)(log + 1), 0, 0, 0];
}
