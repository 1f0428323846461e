using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>What could not be looked at is never valid; what stands beside the contents of files is searched.</summary>
internal sealed class PackedFileTests
{
    private static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();
    private static readonly byte[] Late = "qT5vZ1mW8sRk3LxYb7Nc"u8.ToArray();

    [TestCase("old.zst", "28B52FFD0058550300")]
    [TestCase("old.xz", "FD377A585A000004E6D6")]
    [TestCase("old.lz4", "04224D186440A7000000")]
    [TestCase("old.sz", "FF060000734E61507059000900000102030405060708")]
    [TestCase("old.zip", "504B03041400010008000000000000000000000000000000000001000000610102030405")]
    [TestCase("old.bz2", "425A6839314159265359")]
    [TestCase("old.br", "FFFFFFFFFFFFFFFFFFFF")]
    [TestCase("old.7z", "377ABCAF271C00040000")]
    [TestCase("old.rar", "526172211A0701003392")]
    [TestCase("old.lzo", "894C5A4F000D0A1A0A10")]
    public void A_file_that_cannot_be_decompressed_makes_the_verdict_unknown(string name, string head) =>
        Assert.That(Check(Disk().With(name, [.. Convert.FromHexString(head), .. Enumerable.Repeat((byte)0xFF, 200)]).Image).Verdict, Is.EqualTo(Verdict.Unknown));

    [TestCase("data/n1/note (attribute user.note)", "qT5vZ1mW8sRk3LxYb7Nc")]
    [TestCase("data/n1/qT5vZ1mW8sRk3LxYb7Nc", "")]
    public void File_system_metadata_is_searched_by_name_and_content(string name, string content)
    {
        var beside = new Disk("n1").With(name, Encoding.ASCII.GetBytes(content)).Image.Files;

        Assert.That(Check(Disk().Image with { Beside = beside }).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public void A_path_that_was_not_scanned_makes_the_verdict_unknown()
    {
        var result = Check(Disk().Image with { Unseen = ["data/n1/fsm.db is a link to /mnt/x, which is outside the folder: pass that path as well"] });

        Assert.That((result.Verdict, result.Findings.Single().Kind), Is.EqualTo((Verdict.Unknown, "not-looked-at")));
    }

    [TestCase("377ABCAF271C00040000", 10, "7z")]
    [TestCase("526172211A0701003392", 10, "rar")]
    [TestCase("894C5A4F000D0A1A0A10", 10, "lzop")]
    [TestCase("377ABCAF271C000400", 9, null)]
    [TestCase("377A", 10, null)]
    public void The_compression_format_is_identified_by_the_first_ten_bytes(string head, long length, string? name) =>
        Assert.That(PackedFile.Of(DiskFile.Of("old", Convert.FromHexString(head)) with { Length = length }), Is.EqualTo(name));

    private static Disk Disk() => new Disk("n1").With("data/n1/fsm.db/first", Control);

    private static CheckResult Check(DiskImage image) => new CanaryScanChecker().Check(
        TestRun.Of([image], [new Canary(Phase.Phase0, "control", Control, Acked: true), new Canary(Phase.Phase2, Encoding.ASCII.GetString(Late)[..3], Late, Acked: true)]), CancellationToken.None);
}
