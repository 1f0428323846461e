using System.Buffers.Text;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>What the search says, word for word: what was found, as what, and where.</summary>
internal sealed class CanaryFindingTests
{
    private const string Store = "data/n1/fsm.db/000004.sst-part";
    private const string Wal = "data/n1/wal/0000000000000000-0000000000000000.wal";
    private static readonly byte[] Control = "a-value-of-phase-0-g7Qx9Lw2Zk"u8.ToArray();
    private static readonly byte[] Late = "qT5vZ1mW8sRk3LxYb7NcQT5vZ1mW8sRk"u8.ToArray();

    private static readonly (string Says, string File, byte[] Content)[] Cases =
    [
        (InStore(), Store, Late),
        (InStore(", as base64,"), Store, Encoding.ASCII.GetBytes(Convert.ToBase64String(Late))),
        (InStore(", as hexadecimal,"), Store, Encoding.ASCII.GetBytes(Convert.ToHexString(Late))),
        (InStore(", as UTF-16,"), Store, Encoding.Unicode.GetBytes(Encoding.ASCII.GetString(Late))),
        (InStore(backwards: true), Store, [.. Late.Reverse()]),
        ("20 of the 32 bytes of " + InStore(), Store, [.. Late[..20], 0xFF]),
        ("a value of key k, written in phase2, is in cleartext in the Raft log of n1, which must be encrypted since phase2", Wal, Late),
    ];

    [TestCaseSource(nameof(Numbers))]
    public void A_leak_finding_names_its_node_file_offset_key_and_operation(int number)
    {
        var (says, file, content) = Cases[number];

        var found = Check(new Disk("n1").With("data/n1/fsm.db/first", Control).With(file, [1, 2, 3, .. content, 4, 5, 6]).Image).Findings.First();

        Assert.That(found.Message, Is.EqualTo(says));
        Assert.That((found.Kind, found.Node, found.Capture, found.File, found.Offset, found.Key, found.IsDoubt), Is.EqualTo(("canary-leak", "n1", "final", file, 3L, "k", false)));
        Assert.That(found.Operations, Is.EqualTo(new[] { 17L }));
    }

    [Test]
    public void With_many_leaks_in_a_file_the_first_are_listed_and_the_rest_counted()
    {
        var random = new Random(5);
        var values = Enumerable.Range(0, 30).Select(_ => Encoding.ASCII.GetBytes(Base64Url.EncodeToString(Bytes(random, 24)))).ToList();
        var disk = new Disk("n1").With("data/n1/fsm.db/first", Control).With(Store, [.. values.SelectMany(value => (byte[])[.. value, 0])]);

        var result = new CanaryScanChecker().Check(
            TestRun.Of([disk.Image], [Canary(Phase.Phase0, "control", Control), .. values.Select((value, number) => Canary(Phase.Phase2, $"k{number}", value))]), CancellationToken.None);

        var named = result.Findings.Length - 1;
        Assert.That(result.Looked["leaks"], Is.EqualTo(30));
        Assert.That(result.Findings.Take(named).Select(finding => finding.Key), Is.EqualTo(Enumerable.Range(0, named).Select(number => $"k{number}")));
        Assert.That(result.Findings[^1].Message, Does.Contain($"{30 - named} more").And.Contain($"{Store} of n1"));
        Assert.That((result.Findings[^1].Kind, result.Findings[^1].Node, result.Findings[^1].Capture, result.Findings[^1].File), Is.EqualTo(("canary-leak", "n1", "final", Store)));
    }

    [Test]
    public void A_leaked_KEK_is_reported_as_a_key_leak()
    {
        var kek = Bytes(new Random(6), 32);
        var run = TestRun.Of([new Disk("n1").With("data/n1/fsm.db/first", Control).With("n1.log", kek).Image], [Canary(Phase.Phase0, "control", Control)], kek: kek);

        var found = new CanaryScanChecker().Check(run, CancellationToken.None).Findings.Single();

        Assert.That((found.Kind, found.Message, found.Offset), Is.EqualTo(("key-leak", "the KEK is in cleartext in the node's log of n1", 0L)));
    }

    [Test]
    public void Input_that_cannot_be_searched_gives_inconclusive_findings()
    {
        var disk = new Disk("n1").With(Store, Late[..5]).With("old.7z", [.. Convert.FromHexString("377ABCAF271C00040000"), .. new byte[50]]);
        var image = disk.Image with { Unseen = ["a link"] };
        var run = TestRun.Of(
            [image],
            [
                Canary(Phase.Phase0, "control", Control),
                Canary("phase7", "k", Late),
                Canary(Phase.Phase2, "k", "aaaaaaaaaaaaaaaaaaaaaaaa"u8.ToArray()),
                Canary(Phase.Phase2, "k", "short"u8.ToArray()),
            ]);

        var result = new CanaryScanChecker().Check(run, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(result.Findings.Select(finding => (finding.Kind, finding.Message)), Is.EqualTo(new[]
        {
            ("control-dark", "positive control not found: the disk of n1 (final) shows no value written in phase 0, so the search for cleartext proves nothing"),
            ("not-looked-at", "part of the disk of n1 was not searched: a link"),
            ("unreadable-file", "old.7z of n1 could not be read: it is compressed with 7z, which is not supported: decompress it and pass the result as well"),
            ("unknown-phase", "values were written in phase phase7, which the run never reached"),
            ("canary-too-plain", "1 values, such as zeros or one repeated word, occur on any disk and were not searched for"),
            ("canary-too-short", "1 values are too short to search for"),
        }));
        Assert.That(result.Findings, Has.All.Property(nameof(Finding.IsDoubt)).True);
    }

    [Test]
    public void A_run_without_disks_reports_that_none_was_captured() =>
        Assert.That(
            new CanaryScanChecker()
                .Check(TestRun.Of([], []), CancellationToken.None).Findings
                .Select(finding => (finding.Kind, finding.Message)),
            Is.EqualTo(new[] { ("no-disk", "no disk was captured") }));

    [Test]
    public void Everything_that_was_searched_is_counted()
    {
        var result = Check(new Disk("n1").With("data/n1/fsm.db/first", Control).With(Wal, [.. Control, .. new byte[71]]).Image);

        Assert.That(result.Looked, Is.EqualTo(new Dictionary<string, long>
        {
            ["bytes"] = 129,
            ["canaries"] = 2,
            ["files"] = 2,
            ["leaks"] = 0,
            ["nodes"] = 1,
            ["phase0 in the Raft log"] = 1,
            ["phase0 in the store"] = 1,
            ["searched-in-parts"] = 2,
            ["secrets"] = 0,
        }));
    }

    private static string InStore(string encoded = "", bool backwards = false) =>
        $"a value of key k, written in phase2, is in cleartext{encoded} in the store of n1{(backwards ? ", reversed" : "")}, which must be encrypted since phase1";

    private static IEnumerable<int> Numbers => Enumerable.Range(0, Cases.Length);

    private static CheckResult Check(DiskImage image) =>
        new CanaryScanChecker().Check(TestRun.Of([image], [Canary(Phase.Phase0, "control", Control), Canary(Phase.Phase2, "k", Late) with { Operation = 17 }]), CancellationToken.None);

    private static Canary Canary(string phase, string key, byte[] value) => new(phase, key, value, Acked: true);

    private static byte[] Bytes(Random random, int count)
    {
        var bytes = new byte[count];
        random.NextBytes(bytes);
        return bytes;
    }
}
