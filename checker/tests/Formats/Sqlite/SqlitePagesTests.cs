using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sqlite;

internal sealed class SqlitePagesTests
{
    [TestCase(1, 65_536)]
    [TestCase(512, 512)]
    public void Pages_are_counted_from_one_and_have_a_reserved_end(int stored, int size)
    {
        using var pages = new SqlitePages(FileOf(Changed(new byte[2 * size], 0, [.. "SQLite format 3\0"u8, .. Big((ushort)stored), 0, 0, 12])), null);

        Assert.That((pages.PageSize, pages.UsableSize, pages.Count, pages.Offset(3)), Is.EqualTo((size, size - 12, 2L, 2L * size)));
        Assert.That((pages.Read(0) is null, pages.Read(2) is null, pages.Read(3) is null), Is.EqualTo((true, false, true)));
    }

    [TestCase(16, "0100", 512, "it has the invalid page size 256")]
    [TestCase(16, "0300", 512, "it has the invalid page size 768")]
    [TestCase(14, "3400 0000", 512, "it is not a database")]
    [TestCase(0, "", 511, "it is not a database")]
    [TestCase(0, "", 99, "it is not a database")]
    public void A_wrong_header_is_refused(int at, string bytes, int length, string message)
    {
        Assert.That(
            () => new SqlitePages(FileOf(Changed(ForgedDatabase.Of(), at, Hex(bytes))[..length]), null),
            Throws.TypeOf<InvalidDataException>().With.Message.EqualTo(message));
    }

    [Test]
    public void The_WAL_may_hold_all_pages_and_disposing_closes_both_files()
    {
        var (database, log) = (new MemoryStream(), new MemoryStream(ForgedDatabase.Log(false, (1, true, ForgedDatabase.Of()))));
        using (var pages = new SqlitePages(new DiskFile("a", 0, () => database), new DiskFile("a-wal", log.Length, () => log)))
            Assert.That((pages.Count, pages.Read(1)), Is.EqualTo((1L, ForgedDatabase.Of())));
        Assert.That((database.CanRead, log.CanRead), Is.EqualTo((false, false)));
    }

    [Test]
    public void An_invalid_first_page_in_the_WAL_is_rejected()
    {
        Assert.That(
            () => new SqlitePages(FileOf([]), FileOf(ForgedDatabase.Log(false, (1, true, Filled(512))))),
            Throws.TypeOf<InvalidDataException>().With.Message.EqualTo("it is not a database"));
    }

    [Test]
    public void A_file_that_is_not_a_database_is_rejected_and_closed()
    {
        using var stream = new MemoryStream(new byte[512]);

        Assert.That(() => new SqlitePages(FileOf(new byte[512]) with { Open = () => stream }, wal: null), Throws.TypeOf<InvalidDataException>());
        Assert.That(stream.CanRead, Is.False);
    }
}
