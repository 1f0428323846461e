using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class LateRoundsTests
{
    /// <summary>A forged transaction starts one tick before it commits: with a step of 1 it has read the one before.</summary>
    [TestCase(3, 1UL, false, false)]
    [TestCase(4, 1UL, false, true)]
    [TestCase(200, 2UL, false, false)]
    [TestCase(32, 2UL, true, false)]
    [TestCase(33, 2UL, true, true)]
    public void Entries_are_late_if_they_depend_on_each_other_or_outlast_many_commits(
        int count,
        ulong step,
        bool isEachCommitted,
        bool isLate)
    {
        var wal = new ForgedWal();
        for (var index = 1UL; index <= (ulong)count; index++)
        {
            wal.Entry(2, index, ForgedRequest.Of("k", Sketch.Version(1) + (index * step), [1]));
            if (isEachCommitted)
                wal.Append(3, [.. ForgedWal.Field(1, 2), .. ForgedWal.Field(3, index)]);
        }

        var log = new WalLog(RawBytes.ImageOf(RawBytes.FileOf(wal.ToArray(), Sketch.Wal)));
        var rounds = new LateRounds();

        Assert.That(log.Entries().Any(entry => rounds.Take(log, entry, entry.Data) is not null), Is.EqualTo(isLate));
    }
}
