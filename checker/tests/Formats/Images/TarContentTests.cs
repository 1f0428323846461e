using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

internal sealed class TarContentTests
{
    [TestCase("n1/link", "data/a", true)]
    [TestCase("n1/link", "data", true)]
    [TestCase("link", "n1/data", true)]
    [TestCase("n1/link", "../n1/data/a", true)]
    [TestCase("n1/link", "dat", false)]
    [TestCase("n1/link", "/data", false)]
    public void A_link_is_reported_unless_its_target_is_in_the_archive(string name, string target, bool isInside)
    {
        using var archive = TarImage.Read(ForgedArchive.Of(ForgedArchive.Member('0', "n1/data/a"), ForgedArchive.Member('2', name, "", (157, target))));

        Assert.That(
            Listed(archive.Image("n1", "final").Unseen),
            Is.EqualTo(isInside ? "" : $"{name} is a link to {target}, which is not in the archive: pass that path as well"));
        Assert.That(archive.Image("n2", "final", "n2").Unseen, Is.Empty);
    }

    [Test]
    public void Only_empty_folders_are_listed_as_metadata()
    {
        var folders = "./ ab/ ab/c/ a/".Split(' ').Select(name => ForgedArchive.Member('5', name));
        using var archive = TarImage.Read(ForgedArchive.Of([.. folders, ForgedArchive.Member('0', "ab/c/d")]));

        Assert.That(Listed(archive.Beside.Select(file => file.Path)), Is.EqualTo("a"));
    }

    [Test]
    public void The_limit_counts_the_bytes_that_are_stored()
    {
        byte[][] members = [ForgedArchive.Pax("GNU.sparse.size=6 GNU.sparse.map=1,1,3,2"), ForgedArchive.Member('0', "a", "xyz")];
        using var archive = TarImage.Read(ForgedArchive.Of(members), maximumBytes: 3);

        Assert.That(TextOf(Drain(archive.Files.Single().Open())), Is.EqualTo("\0x\0yz\0"));
        Assert.That(
            () => TarImage.Read(ForgedArchive.Of(members), maximumBytes: 2),
            Throws.TypeOf<InvalidDataException>().With.Message.Contains("size limit"));
    }

    [Test]
    public void A_name_that_matches_one_byte_of_the_gzip_magic_is_read_as_tar([Values("\u001fa", "ċ")] string name)
    {
        using var archive = TarImage.Read(ForgedArchive.Of(ForgedArchive.Member('0', name)));

        Assert.That(archive.Files.Single().Path, Is.EqualTo(name));
    }

    [Test]
    public void An_empty_archive_is_rejected_as_truncated()
    {
        Assert.That(() => TarImage.Read(new MemoryStream()), Throws.TypeOf<InvalidDataException>().With.Message.EqualTo("it is truncated: the end-of-archive marker is missing"));
    }

    [Test]
    public void A_link_with_a_NUL_in_its_name_or_target_is_reported_as_not_scanned([Values("path=a?/b linkpath=c", "linkpath=a?b")] string records)
    {
        using var archive = TarImage.Read(ForgedArchive.Of(ForgedArchive.Pax(records.Replace('?', '\0')), ForgedArchive.Member('2', "link")));

        Assert.That(archive.Unseen, Has.Length.EqualTo(1));
    }

    /// <summary>Where a file system allows it, what follows it in this archive is refused instead.</summary>
    [Test]
    public void A_sparse_file_that_is_longer_than_the_file_system_allows_is_refused()
    {
        var archive = ForgedArchive.Of(ForgedArchive.Pax($"GNU.sparse.size={long.MaxValue} GNU.sparse.map="), ForgedArchive.Member('0', "a"), Filled(512));

        Assert.That(() => TarImage.Read(archive), Throws.TypeOf<InvalidDataException>());
    }
}
