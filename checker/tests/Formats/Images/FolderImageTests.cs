using System.Diagnostics;
using System.Net.Sockets;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

/// <summary>A folder may hold what must not be opened, and what no reading of files shows.</summary>
[Platform("Linux")]
internal sealed class FolderImageTests
{
    private string _folder = null!;

    [SetUp]
    public void Make() => _folder = Directory.CreateTempSubdirectory("folder-image-").FullName;

    [TearDown]
    public void Remove() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void Pipes_and_sockets_are_named_and_not_opened()
    {
        Run("mkfifo", Path.Combine(_folder, "keys.json"));
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(Path.Combine(_folder, "n1.log")));

        var image = FolderImage.Read("n1", "final", _folder);

        Assert.Multiple(() =>
        {
            Assert.That(image.Files, Is.Empty);
            Assert.That(image.Beside.Select(file => file.Path), Is.EquivalentTo(new[] { "keys.json", "n1.log" }));
            Assert.That(FolderImage.IsFile(Path.Combine(_folder, "keys.json")), Is.False);
            Assert.That(FolderImage.IsFile("/dev/zero"), Is.False);
        });
    }

    [Test]
    public void A_path_that_is_too_long_for_the_system_is_listed()
    {
        var name = new string('x', 250);
        var script = "import os,sys\nos.chdir(sys.argv[1])\nfor i in range(18):\n os.mkdir(sys.argv[2]); os.chdir(sys.argv[2])\nopen('f','w').write('x')";
        Run("python3", "-c", script, _folder, name);
        try
        {
            var image = FolderImage.Read("n1", "final", _folder);

            Assert.That(image.Unseen, Has.One.Contains("too long"));
        }
        finally
        {
            Run("rm", "-rf", Path.Combine(_folder, name));
        }
    }

    [Test]
    public void Links_empty_folders_and_attributes_are_shown()
    {
        Directory.CreateDirectory(Path.Combine(_folder, "data/empty"));
        File.WriteAllText(Path.Combine(_folder, "data/a"), "content");
        File.CreateSymbolicLink(Path.Combine(_folder, "data/near"), "a");
        Directory.CreateSymbolicLink(Path.Combine(_folder, "data/fsm.db"), "/mnt/elsewhere");
        Run("python3", "-c", "import os,sys\nos.setxattr(sys.argv[1], 'user.note', b'a value')", Path.Combine(_folder, "data/a"));

        var image = FolderImage.Read("n1", "final", _folder);

        Assert.Multiple(() =>
        {
            Assert.That(image.Files.Select(file => file.Path), Is.EqualTo(new[] { "data/a" }));
            Assert.That(image.Beside.Select(file => file.Path), Is.EquivalentTo(new[] { "data/empty", "data/near", "data/fsm.db", "data/a (attribute user.note)" }));
            Assert.That(Captured.Bytes(image.Beside.Single(file => file.Name.Contains("attribute"))), Is.EqualTo("a value"u8.ToArray()));
            Assert.That(Captured.Bytes(image.Beside.Single(file => file.Name == "fsm.db")), Is.EqualTo("/mnt/elsewhere"u8.ToArray()));
            Assert.That(image.Unseen, Is.EqualTo(new[] { "data/fsm.db is a link to /mnt/elsewhere, which is outside the folder: pass that path as well" }));
        });
    }

    private static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        Assert.That(process.ExitCode, Is.Zero, program);
    }
}
