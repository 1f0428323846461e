using System.Formats.Tar;
using System.IO.Compression;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>A folder with excerpts of the disks of a real cluster, and that cluster's KEK.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal abstract class AuditFixture
{
    private protected string Folder { get; } = Directory.CreateTempSubdirectory("jepsen-audit-").FullName;

    private protected AuditFixture()
    {
        foreach (var name in new[] { "phase0.tar.gz", "phase1.tar.gz", "phase2.tar.gz", "rotated.tar.gz", "canaries.jsonl.gz", "kek" })
        {
            using var resource = typeof(AuditFixture).Assembly.GetManifestResourceStream(name)!;
            using var file = File.Create(InFolder(name));
            resource.CopyTo(file);
        }
    }

    [TearDown]
    public void RemoveFolder() => Directory.Delete(Folder, recursive: true);

    private protected Task<CommandLineRun> AuditAsync(params string[] options) =>
        CommandLineRun.OfAsync(["audit", .. options, "--kek", InFolder("kek")]);

    private protected string InFolder(string name) => Path.Combine(Folder, name);

    private protected string Disk(string archive) => $"n1={InFolder(archive)}";

    private protected string Write(string name, string content)
    {
        File.WriteAllText(InFolder(name), content, System.Text.Encoding.Latin1);
        return InFolder(name);
    }

    private protected void Unpack(string archive)
    {
        var target = Directory.CreateDirectory(InFolder(archive[..archive.IndexOf('.')])).FullName;
        using var plain = new GZipStream(File.OpenRead(InFolder(archive)), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(plain, target, overwriteFiles: false);
    }

    private protected static void CopyFolder(string from, string to)
    {
        foreach (var file in Directory.GetFiles(from, "*", SearchOption.AllDirectories))
        {
            var target = Path.Combine(to, Path.GetRelativePath(from, file));
            Directory.CreateDirectory(Path.GetDirectoryName(target)!);
            File.Copy(file, target);
        }
    }
}
