using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sqlite;

internal sealed class SqliteWalTests
{
    [Test]
    public void The_newest_committed_copy_counts_as_far_as_salts_and_checksums_are_right([Values] bool bigEndian)
    {
        var log = ForgedDatabase.Log(bigEndian, (1, true, Noise(512)), (2, false, Filled(512)), (1, true, Filled(512)), (2, false, Filled(512)));

        Assert.That(Pages(log), Is.EqualTo("[1, 1128] [2, 592]"));
        Assert.That(Pages(Changed(log, 568 + 8, 0)), Is.EqualTo("[1, 56]"));
        Assert.That(Pages(Changed(log, 1128 + 511, 0)), Is.EqualTo("[1, 56]"));
        Assert.That(Pages(Changed(log, 12, 1)), Is.Null);
    }

    [Test]
    public void A_WAL_with_an_invalid_page_size_is_ignored()
    {
        Assert.That(Pages(ForgedDatabase.Log(false, (1, true, Filled(256)))), Is.Null);
    }

    [Test]
    public void An_empty_WAL_is_ignored()
    {
        Assert.That(Pages([]), Is.Null);
    }

    private static string? Pages(byte[] log) =>
        SqliteWal.Read(new RandomAccessFile(FileOf(log))) is { } wal ? Listed(wal.CommittedPages().OrderBy(page => page.Key)) : null;
}
