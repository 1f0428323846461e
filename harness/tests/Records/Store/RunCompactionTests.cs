using System.Formats.Tar;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Store;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class RunCompactionTests : IDisposable
{
    private const string Wal = "data/n1/wal/0.wal";
    private const string Part = ".jepsen-part";
    private const string Table = "data/n1/fsm.db/1.sst";
    private const string Archive = "jepsen-disk.tar.zst";
    private const string Manifest = "jepsen-disk.json";

    private readonly TestFolder _folder = new();
    private readonly RunFolder _run;
    private readonly List<string> _original;

    public RunCompactionTests()
    {
        _run = new RunFolder(_folder.At("run"));
        foreach (var disk in (string[])[Final, _run.Node("n1")])
        {
            Write(disk, Wal, random: 100_000, length: 2_000_000);
            Write(disk, "data/n1/wal/0.tmp", random: 0, length: 2_000_000);
            Write(disk, Table, random: 1_000, length: 200_000);
            Write(disk, "encryption/keys.json", random: 100, length: 100);
            Write(disk, "node.log", random: 70_000, length: 70_000);
        }

        File.WriteAllText(_run.Verdict, "{}");
        _original = Describe(Final);
    }

    private string Final => _run.Capture("final", "n1");

    public void Dispose() => _folder.Dispose();

    [TestCase(10_000_000, false, false)]
    [TestCase(700_000, true, false)]
    [TestCase(0, true, true)]
    public void Compaction_compresses_only_enough_for_the_target_and_disks_read_unchanged(long target, bool ownDisk, bool finalCapture)
    {
        RunCompaction.Compact(_run, target, CancellationToken.None);

        Assert.Multiple(() =>
        {
            Assert.That(File.Exists(Path.Combine(_run.Node("n1"), Wal + Part)), Is.EqualTo(!ownDisk));
            Assert.That(File.Exists(Path.Combine(Final, Wal + Part)), Is.EqualTo(!finalCapture));
            Assert.That(new FileInfo(Path.Combine(Final, "node.log")).Length, Is.EqualTo(70_000));
            Assert.That(FolderSize.Measure(_run.Root), Is.LessThan(800_000));
            Assert.That(Describe(Final), Is.EqualTo(_original));
            Assert.That(Describe(_run.Node("n1")), Is.EqualTo(_original));
        });
    }

    [Test]
    public void Compacting_twice_and_restoring_gives_the_original_files([Values(0, 10_000_000)] long target)
    {
        RunCompaction.Compact(_run, target, CancellationToken.None);
        RunCompaction.Compact(_run, target, CancellationToken.None);
        RunCompaction.Restore(_run, CancellationToken.None);

        Assert.That(Directory.GetFiles(Final, "jepsen-*"), Is.Empty);
        Assert.That(Describe(Final), Is.EqualTo(_original));
    }

    [Test]
    public void A_compaction_that_was_cut_off_reads_and_restores_as_the_original([Values] bool hasArchive)
    {
        var done = _run.Node("n1");
        RunCompaction.Compact(_run, 700_000, CancellationToken.None);
        DiskCompactor.Restore(Final, _folder.Path, CancellationToken.None);
        File.Copy(Path.Combine(done, Manifest), Path.Combine(Final, Manifest));
        if (hasArchive)
        {
            File.Copy(Path.Combine(done, Archive), Path.Combine(Final, Archive));
            File.Delete(Path.Combine(Final, Table));
        }

        Assert.That(Describe(Final), Is.EqualTo(_original));
        RunCompaction.Restore(_run, CancellationToken.None);
        Assert.That(Describe(Final), Is.EqualTo(_original));
    }

    [Test]
    public void A_part_of_a_compacted_disk_and_a_tar_archive_of_it_read_as_before([Values(0, 10_000_000)] long target)
    {
        var data = Describe(Path.Combine(Final, "data"));
        RunCompaction.Compact(_run, target, CancellationToken.None);
        TarFile.CreateFromDirectory(Final, _folder.At("disk.tar"), includeBaseDirectory: false);
        using var tar = TarImage.Read(File.OpenRead(_folder.At("disk.tar")));

        Assert.That(Describe(Path.Combine(Final, "data")), Is.EqualTo(data));
        Assert.That(Describe(tar.Image("n1", "final")), Is.EqualTo(_original));
    }

    [Test]
    public void A_damaged_archive_is_an_error_and_is_not_removed([Values] bool isTruncated)
    {
        RunCompaction.Compact(_run, 0, CancellationToken.None);
        var bytes = File.ReadAllBytes(Path.Combine(Final, Archive));
        bytes[bytes.Length / 2] ^= 1;
        File.WriteAllBytes(Path.Combine(Final, Archive), isTruncated ? bytes[..(bytes.Length / 2)] : bytes);

        Assert.That(() => Describe(Final), Throws.InstanceOf<IOException>());
        Assert.That(() => RunCompaction.Restore(_run, CancellationToken.None), Throws.InstanceOf<IOException>());
        Assert.That(File.Exists(Path.Combine(Final, Archive)), Is.True);
    }

    [TestCase("nonsense")]
    [TestCase("""{"version":3,"files":[]}""")]
    [TestCase("""{"version":1,"files":[{"path":"../x","length":1,"stored":1,"mode":384,"compressed":true}]}""")]
    public void An_unusable_manifest_is_reported_as_unseen(string manifest)
    {
        File.WriteAllText(Path.Combine(Final, Manifest), manifest);

        Assert.That(FolderImage.Read("n1", "final", Final).Unseen.Single(), Does.StartWith(Manifest));
    }

    [Test]
    public void Neither_a_shortened_file_nor_the_rest_of_its_store_keeps_its_name([Values(0, 10_000_000)] long target)
    {
        Write(Final, "data/n1/fsm.db/rows", random: 4096, length: 4096);
        Write(Final, "data/n1/fsm.db/rows-wal", random: 100_000, length: 2_000_000);
        var before = Describe(Final);

        RunCompaction.Compact(_run, target, CancellationToken.None);

        Assert.That(Directory.GetFiles($"{Final}/data", "*", SearchOption.AllDirectories), Has.All.EndsWith(Part));
        Assert.That(Describe(Final), Is.EqualTo(before));
    }

    [Test]
    public void A_file_that_version_1_shortened_in_place_is_read_and_restored()
    {
        Write(Final, Wal, random: 100_000, length: 110_000);
        File.WriteAllText(Path.Combine(Final, Manifest), $$"""
            {"version":1,"files":[{"path":"{{Wal}}","length":2000000,"stored":110000,"mode":384,"compressed":false}]}
            """);

        Assert.That(Describe(Final), Is.EqualTo(_original));
        RunCompaction.Restore(_run, CancellationToken.None);
        Assert.That(new FileInfo(Path.Combine(Final, Wal)).Length, Is.EqualTo(2_000_000));
    }

    [Test]
    public void A_run_in_use_is_not_compacted()
    {
        using var held = RunLock.Share(_run);

        Assert.That(() => RunCompaction.Compact(_run, CancellationToken.None), Throws.TypeOf<StoreException>());
    }

    private static List<string> Describe(string disk) => Describe(FolderImage.Read("n1", "final", disk));

    private static List<string> Describe(DiskImage image) =>
    [
        .. image.Files.Concat(image.Beside).Select(file =>
        {
            using var stream = file.Open();
            return $"{file.Path} {file.Length} {file.Mode} {Convert.ToHexString(SHA256.HashData(stream))}";
        }),
        .. image.Unseen,
    ];

    private static void Write(string disk, string name, int random, int length)
    {
        var path = Path.Combine(disk, name);
        var bytes = new byte[length];
        new Random(random).NextBytes(bytes.AsSpan(0, random));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, bytes);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }
}
