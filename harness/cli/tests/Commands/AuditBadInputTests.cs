namespace Elastickv.Jepsen.Cli.Tests.Commands;

internal sealed class AuditBadInputTests : AuditFixture
{
    [Test]
    public async Task A_path_given_twice_is_bad_input()
    {
        Unpack("rotated.tar.gz");

        (await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}", "--disk", $"n1={InFolder("rotated/n1/")}")).IsBadInput("given twice");
        (await AuditAsync("--disk", $"n1={InFolder("rotated/n1")}", "--disk", $"n2={InFolder("rotated/n1")}"))
            .IsBadInput("already given as n1");
    }

    [TestCase("(\u00b5/\u00fd", "zstd")]
    [TestCase("\u00fd7zXZ", "xz")]
    [TestCase("PK\u0003\u0004", "zip")]
    public async Task An_unsupported_compression_format_is_bad_input(string content, string name) =>
        (await AuditAsync("--disk", $"n1={Write("disk.packed", content)}")).IsBadInput($"compressed with {name}");

    [Test]
    public async Task A_value_of_an_unknown_phase_is_bad_input() =>
        (await AuditAsync("--disk", Disk("rotated.tar.gz"), "--canaries",
            Write("given", """{"phase":"phase7","key":"k","value":"AAAA","acked":true}""" + "\n")))
            .IsBadInput("unknown phase 'phase7'");

    [Test]
    public async Task An_archive_that_is_cut_off_is_bad_input()
    {
        using (var stream = File.OpenWrite(InFolder("rotated.tar.gz")))
            stream.SetLength(stream.Length / 2);

        (await AuditAsync("--disk", Disk("rotated.tar.gz"))).IsBadInput("truncated");
    }

    [TestCase("n1", "NODE=n1")]
    [TestCase("=x", "NODE=x")]
    [TestCase("n1=no/such/folder", "no such folder or file")]
    public async Task An_invalid_disk_argument_is_bad_input(string disk, string reason) => (await AuditAsync("--disk", disk)).IsBadInput(reason);

    [TestCase("/dev/zero")]
    [TestCase("/dev/stdin")]
    public async Task A_device_file_is_bad_input(string device) =>
        (await AuditAsync("--disk", Disk("rotated.tar.gz"), "--disk", $"n1={device}")).IsBadInput("device");

    [Test]
    public async Task A_folder_without_node_data_is_bad_input() =>
        (await AuditAsync("--disk", $"n1={Directory.CreateDirectory(InFolder("empty")).FullName}"))
        .IsBadInput("wal/, fsm.db/");

    [Test]
    [Category("Slow")]
    public async Task A_folder_of_several_nodes_must_hold_the_one_that_is_named()
    {
        Unpack("rotated.tar.gz");
        CopyFolder(InFolder("rotated/n1"), InFolder("rotated/n2"));

        Assert.That((await AuditAsync("--disk", $"n2={InFolder("rotated")}")).Output, Does.Contain("folder n2"));
        (await AuditAsync("--disk", $"n3={InFolder("rotated")}")).IsBadInput("name one of n1, n2");
    }

    [Test]
    public async Task A_damaged_archive_is_bad_input() =>
        (await AuditAsync("--disk", $"n1={Write("bad.tar.gz", "\u001f\u008bnonsense")}"))
        .IsBadInput("bad.tar.gz");

    [Test]
    public async Task An_invalid_KEK_or_that_of_another_cluster_is_bad_input()
    {
        (await CommandLineRun.OfAsync(
            "audit", "--disk", Disk("rotated.tar.gz"), "--kek", Write("short", "31 bytes are not enough for it.")))
            .IsBadInput("32 raw bytes");
        (await CommandLineRun.OfAsync("audit", "--disk", Disk("rotated.tar.gz"), "--kek", Write("other", new string('k', 32))))
            .IsBadInput("the KEK of this cluster");
        (await CommandLineRun.OfAsync("audit", "--disk", Disk("rotated.tar.gz"), "--kek", InFolder("missing"))).IsBadInput("missing");
        (await CommandLineRun.OfAsync("audit", "--disk", Disk("rotated.tar.gz"), "--kek", Folder)).IsBadInput("is a folder");
    }

    [Test]
    public async Task A_kek_inside_the_disk_is_bad_input()
    {
        Unpack("rotated.tar.gz");
        var inside = InFolder("rotated/n1/kek");
        File.Copy(InFolder("kek"), inside);

        (await CommandLineRun.OfAsync("audit", "--disk", $"n1={InFolder("rotated/n1")}", "--kek", inside)).IsBadInput("move it out");
    }

    [TestCase("--canaries", "not json", "given:1: ")]
    [TestCase("--canaries", "", "contains no values")]
    [TestCase("--phase-timeline", "phase9", "the phases are phase0")]
    [TestCase("--phase-timeline", "phase0\nphase0", "twice")]
    [TestCase("--phase-timeline", "", "contains no phase")]
    public async Task A_file_that_cannot_be_used_is_bad_input(string option, string content, string reason) =>
        (await AuditAsync("--disk", Disk("rotated.tar.gz"), option, Write("given", content))).IsBadInput(reason);
}
