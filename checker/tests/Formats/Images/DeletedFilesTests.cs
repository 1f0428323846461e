using Elastickv.Jepsen.Checker.Formats.Images;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

internal sealed class DeletedFilesTests
{
    [Test]
    public void An_open_file_is_found_once_it_is_deleted_unless_it_is_shared_memory([Values] bool isShared)
    {
        var path = Path.Combine(isShared ? "/dev/shm" : TestContext.CurrentContext.WorkDirectory, Path.GetRandomFileName());
        using var held = new FileStream(path, FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        held.Write("kept"u8);
        var before = Found(path);
        File.Delete(path);
        Assert.That((before, Found(path)), Is.EqualTo(("", isShared ? "" : "kept")));
    }

    [Test]
    public void A_process_that_is_gone_holds_nothing()
    {
        Assert.That(DeletedFiles.Of(int.MaxValue), Is.Empty);
    }

    [TestCase("a/b.log (deleted 3)", ExpectedResult = "b.log")]
    [TestCase("a/ (deleted)", ExpectedResult = "")]
    [TestCase("b.log", ExpectedResult = "b.log")]
    public string The_deleted_suffix_is_not_part_of_a_file_name(string path) => FileOf([], path).Name;

    private static string Found(string path) => Listed(DeletedFiles.Of(Environment.ProcessId)
        .Where(file => Path.GetFileName(file.Name) == Path.GetFileName(path)).Select(file => File.ReadAllText(file.Handle)));
}
