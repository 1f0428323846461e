using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.DataFolders;

internal sealed class RowSourcesTests
{
    [TestCase("1.log", ExpectedResult = true)]
    [TestCase(".log", ExpectedResult = false)]
    [TestCase("1a.log", ExpectedResult = false)]
    [TestCase("1.sst", ExpectedResult = false)]
    public bool A_log_of_Pebble_is_named_by_a_number(string name) => RowSources.IsPebbleLog(FileOf([], name));

    [TestCase("fsm.db/1.log", false, true, "(0, the data here is neither a log record nor an end-of-log marker)")]
    [TestCase("fsm.db/1.sst", false, true, "(30, it has no table footer)")]
    [TestCase("fsm-snap/1.fsm", true, false, "(0, its store part begins with 7878787878787878, an unsupported format)")]
    public void Each_row_source_reports_its_damage(string path, bool isWhole, bool isIntact, string damage)
    {
        var source = RowSources.Of(ImageOf(FileOf(Filled(30), path), FileOf([], "backup/2.log"), FileOf([], "fsm.db/LOCK"))).Single();

        Assert.That((source.Read().Count(), source.IsWhole, source.IsIntact(), Listed(source.Damage)), Is.EqualTo((0, isWhole, isIntact, damage)));
    }

    [Test]
    public void A_database_is_a_whole_store()
    {
        Assert.That(RowSources.Of(ImageOf(FileOf(ForgedDatabase.Of(), "fsm.db/rows.db"))).Single().IsWhole, Is.True);
    }

    [Test]
    public void The_WAL_of_a_database_is_taken_from_the_same_folder()
    {
        var image = ImageOf(FileOf([], "a/rows.db"), FileOf([], "b/rows.db-wal"), FileOf([], "a/rows.db-wal"));

        Assert.That(RowSources.SqliteWalOf(image, image.Files[0]), Is.SameAs(image.Files[2]));
    }
}
