using Elastickv.Node.Configuration;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Wal;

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

    [TestCase(1, 1, true)]
    [TestCase(2, 2, true)]
    [TestCase(1, 2, false)]
    [TestCase(2, 1, false)]
    public void A_folder_is_not_shared_by_one_group_and_several(int written, int given, bool starts)
    {
        WriteAheadLog.Open(Path.Combine(Options(written).DataDirectory, "wal"), default, out _).Dispose();

        Assert.That(
            () => DataDirectory.RequireSameLayout(Options(given)),
            starts ? Throws.Nothing : Throws.TypeOf<RefusalException>().With.Message.Contains("--raftGroups"));

        NodeOptions Options(int groups) => new()
        {
            RaftId = "n1",
            Address = "",
            RedisAddress = "",
            RaftDataDir = _directory.Path,
            Groups = [.. Enumerable.Range(1, groups).Select(id => new GroupSpec((ulong)id, "", []))],
        };
    }

    [Test]
    public void A_path_below_a_file_is_refused_and_the_error_names_the_flag()
    {
        string file = Path.Combine(_directory.Path, "file");
        File.WriteAllText(file, "");

        Assert.That(() => DataDirectory.Ensure(Path.Combine(file, "n1")), Throws.TypeOf<RefusalException>().With.Message.Contains("--raftDataDir"));
    }
}
