using Elastickv.Jepsen.Checker.Formats.Images;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

internal sealed class FolderWalkTests
{
    private string _folder = "";

    [SetUp]
    public void Make() => _folder = Directory.CreateTempSubdirectory("folder-walk-").FullName;

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void An_empty_folder_has_nothing_and_a_missing_one_is_refused()
    {
        Assert.That(new FolderWalk(_folder).Run().Beside, Is.Empty);
        Assert.That(() => new FolderWalk(_folder + "/none").Run(), Throws.TypeOf<DirectoryNotFoundException>());
    }

    [Test]
    public void Files_are_sorted_and_keep_their_mode()
    {
        Directory.CreateDirectory(_folder + "/a");
        File.WriteAllText(_folder + "/a/b", "1");
        using var written = new FileStream(_folder + "/c", FileMode.Create, FileAccess.Write, FileShare.Read);
        File.SetUnixFileMode(_folder + "/c", UnixFileMode.UserRead);
        var walk = new FolderWalk(_folder).Run();

        Assert.That(Listed(walk.Files.Select(file => (file.Path, Drain(file.Open()).Length))), Is.EqualTo("(a/b, 1) (c, 0)"));
        Assert.That(walk.Files[1].Mode, Is.EqualTo(UnixFileMode.UserRead));
        Assert.That(walk.Beside.Select(file => file.Path), Does.Not.Contain("a"));
        Assert.That((FolderImage.IsFile(_folder + "/c"), FolderImage.IsFile(_folder + "/none"), FolderImage.IsFile("/dev/null")), Is.EqualTo((true, false, false)));
    }

    [Test]
    public void A_link_to_a_sibling_with_the_same_name_prefix_is_outside_the_folder()
    {
        File.CreateSymbolicLink(_folder + "/link", _folder + "2/a");
        Assert.That(Listed(new FolderWalk(_folder).Run().Unseen), Does.Contain($"{_folder}2/a").And.Contain("outside"));
    }
}
