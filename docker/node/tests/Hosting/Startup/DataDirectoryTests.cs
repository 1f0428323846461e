using Elastickv.Node.Configuration;
using Elastickv.Node.Hosting.Startup;

namespace Elastickv.Node.Tests.Hosting.Startup;

public sealed class DataDirectoryTests
{
    private TemporaryDirectory _directory = null!;

    [SetUp]
    public void Create() => _directory = new TemporaryDirectory();

    [TearDown]
    public void Remove() => _directory.Dispose();

    [Test]
    public void Ensure_creates_parent_directories_and_is_idempotent()
    {
        string path = Path.Combine(_directory.Path, "data", "n1");

        DataDirectory.Ensure(path);
        DataDirectory.Ensure(path);

        Assert.That(Directory.Exists(path), Is.True);
    }

    [Test]
    public void A_path_below_a_file_is_refused_and_the_error_names_the_flag()
    {
        string file = Path.Combine(_directory.Path, "file");
        File.WriteAllText(file, "");

        Assert.That(() => DataDirectory.Ensure(Path.Combine(file, "n1")), Throws.TypeOf<RefusalException>().With.Message.Contains("--raftDataDir"));
    }
}
