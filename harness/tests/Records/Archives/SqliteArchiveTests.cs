using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Tests.Records.Archives;

internal sealed class SqliteArchiveTests : ArchiveTests, IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public void A_file_that_is_not_an_archive_gives_a_single_line_error()
    {
        File.WriteAllText(_folder.At("text.db"), new string('x', 5000));

        Assert.That(
            async () => await new SqliteArchive(_folder.At("text.db")).ReadRunsAsync(1, default),
            Throws.TypeOf<ArchiveException>().With.Message.Contains("text.db").And.Message.Not.Contains("\n"));
    }

    private protected override SqlArchive New() => new SqliteArchive(_folder.At(Path.GetRandomFileName()));

    private protected override SqlArchive Again(SqlArchive archive) => new SqliteArchive(archive.Address);
}
