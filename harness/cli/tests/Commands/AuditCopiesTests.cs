using System.Formats.Tar;
using System.IO.Compression;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>Backups and damaged disks that elastickv d9a031d and its tools wrote.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class AuditCopiesTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public AuditCopiesTests()
    {
        using var archive = TarImage.Read(GetType().Assembly.GetManifestResourceStream("copies.tar.xz")!);
        foreach (var file in archive.Files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_folder.At(file.Path))!);
            using var source = file.Open();
            using var target = File.Create(_folder.At(file.Path));
            source.CopyTo(target);
            File.SetUnixFileMode(target.SafeFileHandle, file.Mode!.Value);
        }
    }

    public void Dispose() => _folder.Dispose();

    [TestCase("n1=replay-loss n2=replay-loss", 1, "(log-not-applied)")]
    [TestCase("n1=sst", 0, "795 decrypted")]
    [TestCase("n1=sst/sst.fsm", 2, "(key-not-known)")]
    [TestCase("n1=offload/objects n1=offload/keys.json", 0, "145 decrypted")]
    [TestCase("n1=backup/prepared", 0, "1 snapshots")]
    [TestCase("n1=backup", 2, "3 snapshots, 52 files")]
    [TestCase("n1=backup/dump.tar.zst", 2, "(cleartext-dump)")]
    [TestCase("a/n2=gsi/n2 b/n1=replay-loss", 0, "b/n1")]
    public async Task Each_kind_of_copy_is_read(string disks, int code, string text) =>
        Expect(await AuditAsync(disks), code, text);

    [Test]
    public async Task Index_keys_are_a_leak() =>
        Expect(await AuditAsync("n2=gsi/n2", "--canaries", _folder.At("gsi.jsonl")), 1, "(canary-leak)");

    [Test]
    public async Task Values_in_a_dump_are_a_leak_if_they_are_from_after_the_cutover(
        [Values("dump-plain", "dump.tar.zst")] string dump, [Values("phase0", "phase1")] string phase)
    {
        var list = _folder.At("backup.jsonl");
        await File.WriteAllTextAsync(list, (await File.ReadAllTextAsync(list)).Replace("phase0", phase));

        var run = await AuditAsync($"n1=backup/{dump}", "--canaries", list);

        Assert.That(run.Code, Is.EqualTo(phase == "phase0" ? 0 : 1));
        Assert.That(run.Output, Does.Match($"{phase} +13 +0 +0 +0 +13"));
    }

    [TestCase("n1=replay-loss n2=replay-loss", "000012.log")]
    [TestCase("n1=offload", "01f6*.fsm")]
    [TestCase("n1=backup/dump-plain", "t.bin")]
    public async Task A_copy_that_lacks_a_file_is_unknown(string disks, string file)
    {
        File.Delete(Find(file));

        Expect(await AuditAsync(disks), 2, "(part-missing)");
    }

    [Test]
    public async Task A_changed_payload_is_damage_and_no_violation()
    {
        var bytes = await File.ReadAllBytesAsync(Find("01f6*.fsm"));
        bytes[^1] ^= 1;
        await File.WriteAllBytesAsync(Find("01f6*.fsm"), bytes);

        Expect(await AuditAsync("n1=offload"), 2, "SHA-256");
    }

    [Test]
    public async Task An_archive_is_refused_by_the_size_in_its_header([Values("big.tar.zst", "")] string name)
    {
        using var tar = new MemoryStream();
        await using (var writer = new TarWriter(tar, leaveOpen: true))
        {
            await writer.WriteEntryAsync(
                new UstarTarEntry(TarEntryType.RegularFile, "a") { DataStream = new MemoryStream(new byte[2 << 20]) });
        }

        await using (var file = File.Create(_folder.At("sst/big.tar.zst")))
        await using (var packed = new ZstandardStream(file, CompressionMode.Compress))
            await packed.WriteAsync(tar.GetBuffer().AsMemory(0, 512));

        (await AuditAsync($"n1=sst/{name}", "--max-unpacked", "1")).IsBadInput("--max-unpacked");
    }

    private static void Expect(CommandLineRun run, int code, string text)
    {
        Assert.That(run.Code, Is.EqualTo(code), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain(text));
    }

    private string Find(string name) => Directory.GetFiles(_folder.Path, name, SearchOption.AllDirectories).Single();

    /// <summary>Uses the KEK of the first sample.</summary>
    private Task<CommandLineRun> AuditAsync(string disks, params string[] options) => CommandLineRun.OfAsync(
    [
        "audit", "--kek", _folder.At(disks.Split('=')[1].Split('/', ' ')[0] + ".kek"), .. options,
        .. disks.Split(' ').SelectMany(disk => new[] { "--disk", disk.Replace("=", $"={_folder.Path}/") }),
    ]);
}
