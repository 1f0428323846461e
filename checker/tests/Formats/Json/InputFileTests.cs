using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class InputFileTests
{
    private string _folder = "";

    [SetUp]
    public void Make() => _folder = Directory.CreateTempSubdirectory("input-").FullName;

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void A_pipe_is_refused_with_the_remedy()
    {
        using var pipe = new System.IO.Pipes.AnonymousPipeServerStream();

        Assert.That(
            () => InputFile.Open($"/dev/fd/{pipe.GetClientHandleAsString()}"),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains("is a pipe"));
        pipe.DisposeLocalCopyOfClientHandle();
    }

    [Test]
    public void An_uncompressed_file_is_read_unchanged_even_while_open_for_writing([Values("", "1f", "1f00", "008b")] string content)
    {
        using var written = JsonLinesWriter<int>.CreateFile(_folder + "/f");
        written.Write(Hex(content));
        Assert.That(Drain(InputFile.Open(_folder + "/f")), Is.EqualTo(Hex(content)));
    }

    [Test]
    public void A_folder_or_missing_path_is_rejected()
    {
        Assert.That(
            () => InputFile.Open(_folder),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains($"{_folder}: is a folder"));
        Assert.That(
            () => InputFile.Open(_folder + "/f"),
            Throws.TypeOf<MalformedInputException>().With.Message.Contains($"{_folder}/f: cannot be opened"));
    }
}
