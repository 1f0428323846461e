using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

/// <summary>Several nodes, captures and files: what is told of which, and in what order.</summary>
internal sealed class CanaryScanTests
{
    private static readonly byte[] Other = Scans.Noise(32);

    [Test]
    public void Files_with_most_leaks_come_first_then_nodes_then_paths()
    {
        Disk[] disks = [Scans.NewDisk().With("c", Other).With("b", Other), Scans.NewDisk("n2").With("a", Other).With("d", [.. Other, .. Scans.Late])];

        var result = Scans.Check(Scans.Run(disks, Scans.Written(Scans.Late), Scans.Written(Other), Scans.Written([1])));

        Assert.That(string.Join(' ', result.Findings.SkipLast(1).Select(finding => $"{finding.File}{finding.Offset}")), Is.EqualTo("d0 d32 b0 c0 a0"));
        Assert.That((result.Checker, result.Looked["leaks"], result.Looked["files"], result.Looked["canaries"]), Is.EqualTo(("canary-scan", 5L, 6L, 3L)));
    }

    [Test]
    public void A_leak_is_reported_for_the_last_capture_that_contains_it()
    {
        Disk[] disks =
            [Scans.NewDisk(label: "a").With("old", [.. Other, .. Scans.Late]), Scans.NewDisk(label: "b").With("old", Other), Scans.NewDisk(label: "c").With("old", Other)];
        var run = Scans.Run(disks, Scans.Written(Scans.Late, "gone"), Scans.Written(Other, "stays"));
        var scan = new CanaryScan(run);

        scan.Run(run.Disks, CancellationToken.None);

        var told = LastingLeaks.Deduplicate(scan.Tally.Leaks, run.Disks).Select(file => (file.Image.Label, file.First.Single().Marker.Canary!.Key));
        Assert.That(told, Is.EqualTo(new[] { ("a", "gone"), ("c", "stays") }));
    }

    [Test]
    public void Inconclusive_findings_have_a_location_and_sort_by_node_file_and_reason()
    {
        static DiskFile Bad(string path, Exception exception) => new(path, 20, () => throw exception);
        DiskImage[] images =
        [
            new("n1", "final", [Bad("c", new IOException("1")), Bad("b", new InvalidDataException("3")), Bad("b", new UnauthorizedAccessException("2"))]),
            Scans.NewDisk("n2").Image with { Beside = [Bad("a", new IOException("0"))], Unseen = ["a link"] },
        ];

        var findings = Scans.Check(TestRun.Of(images, [Scans.Written(Scans.Control, phase: Phase.Phase0)], [Phase.Phase0])).Findings;

        Assert.That(
            findings.Select(finding => $"{finding.Node} {finding.Capture} {(finding.File is null ? finding.Kind : finding.File + finding.Message[^1..])}"),
            Is.EqualTo(new[] { "n1 final control-dark", "n2 final not-looked-at", "n1 final b2", "n1 final b3", "n1 final c1", "n2 final a0" }));
    }

    [Test]
    public void The_positive_control_is_required_except_in_captures_taken_during_the_run()
    {
        var run = Scans.Run([new Disk("n1", "early"), new Disk("n1", "late"), Scans.NewDisk()]) with { Timeline = [new RunEvent(1, RunEventKind.Capture, "early", [], null)] };

        Assert.That(Scans.Check(run).Findings.Single().Capture, Is.EqualTo("late"));
    }

    [TestCase(1, 1)]
    [TestCase(3, 0)]
    public void After_a_member_joined_an_encrypted_cluster_the_wrapped_keys_may_be_the_control(long joinedAt, int doubts)
    {
        RunEvent[] events = [new(2, RunEventKind.Phase, Phase.Phase1, [], null), new(joinedAt, RunEventKind.NodeStart, StartReason.Newcomer, ["n1"], "ready")];
        var run = Scans.Run([new Disk("n1").With("keys.json", RealNode.Sidecar)]) with
        {
            Kek = RealNode.Kek,
            Timeline = [.. events.OrderBy(happened => happened.Time)]
        };

        Assert.That(Scans.Check(run).Findings.Count(finding => finding.Kind == "control-dark"), Is.EqualTo(doubts));
    }

    [Test]
    public void Without_values_the_wrapped_keys_are_the_control()
    {
        DiskImage[] images = [new Disk("n1").With("keys.json", RealNode.Sidecar).Image, new Disk("n2")
            .With("keys.json", [1]).Image, new Disk("n3").Image];

        var result = Scans.Check(TestRun.Of(images, [], kek: RealNode.Kek));

        Assert.That(
            result.Findings.Single().Message,
            Does.Contain("positive control").And.Contain("n2 (final)").And.Contain("wrapped keys"));
        Assert.That(result.Looked["searched-in-parts"], Is.EqualTo(5));
        Assert.That(Scans.Check(TestRun.Of(images, [])).Findings, Is.Empty);
    }

    [TestCase(32, Verdict.Unknown)]
    [TestCase(24, Verdict.Valid)]
    public void A_value_of_an_unreached_phase_is_inconclusive_if_found_on_disk(int length, Verdict verdict) => Assert.That(
        Scans.Check(Scans.Run([Scans.NewDisk(), Scans.NewDisk("n2").With("old", Scans.Late[..length])]) with { PhasesReached = [Phase.Phase0] }).Verdict, Is.EqualTo(verdict));

    [TestCase("qT5vZ1mW8sRk3LxY")]
    [TestCase("北京市朝阳区")]
    public void A_value_equal_to_a_key_name_is_inconclusive(string text) => Assert.That(
        Scans.Of(Encoding.UTF8.GetBytes(text), Scans.Written(Encoding.UTF8.GetBytes(text), text)).Single().Message,
        Does.Contain($"key {text} ").And.Contain("file of n1").And.Contain("same bytes"));

    [Test]
    public void A_KEK_leak_is_reported_even_if_a_key_name_has_the_same_bytes([Values(24, 32)] int length)
    {
        var run = Scans.Run([Scans.NewDisk().With("old", Scans.Late[..length])], Scans.Written(Other, Encoding.ASCII.GetString(Scans.Late))) with { Kek = Scans.Late };

        Assert.That(Scans.Check(run).Findings.Single().Kind, Is.EqualTo("key-leak"));
    }

    [Test]
    public void An_encoded_leak_names_its_encoding_and_is_not_counted_as_another_value()
    {
        const string Text = "улица Ленина, дом 7";
        var disk = Scans.NewDisk().With("old", Encoding.ASCII.GetBytes(Convert.ToHexString(Encoding.Unicode.GetBytes(Text))));

        var result = Scans.Check(Scans.Run([disk], Scans.Written(Encoding.UTF8.GetBytes(Text))));

        Assert.That(result.Findings[0].Message, Does.Contain(", as UTF-16 inside hexadecimal,"));
        Assert.That(result.Looked.Keys, Has.None.StartsWith(Phase.Phase2));
    }

    [Test]
    public void Leaked_values_are_listed_for_at_most_a_thousand_files()
    {
        var tally = new CanaryScan(Scans.Run([])).Tally;

        for (var file = 0; file <= 1000; file++)
            tally.Add(new Origin(new Disk("n1").Image, DiskFile.Of("old", []), Place.Other, 0), new Checker.Disks.Needles.Match(1, 0, Reversed: false), layer: null);

        Assert.That((tally.Leaks.Sum(file => file.Count), tally.Leaks.Sum(file => file.First.Count())), Is.EqualTo((1001, 1000)));
    }

    [Test]
    public void A_scan_that_is_cancelled_does_not_begin() =>
        Assert.That(() => new CanaryScanChecker().Check(Scans.Run([]), new CancellationToken(canceled: true)), Throws.InstanceOf<OperationCanceledException>());

    [Test]
    public void Leaks_are_reported_even_if_an_earlier_capture_used_up_the_listing_limit()
    {
        static Disk Leaky(string label) => Enumerable.Range(0, 1100).Aggregate(Scans.NewDisk(label: label), (disk, file) => disk.With($"{file}", Other));

        var result = Scans.Check(Scans.Run([Leaky("early"), Leaky("final")], Scans.Written(Other)));

        Assert.That((result.Verdict, result.Findings.Length), Is.EqualTo((Verdict.Invalid, 1100)));
    }

    [Test]
    public void Values_that_are_gone_later_are_counted_though_none_of_them_is_named()
    {
        var values = Scans.Noise(22 * 32);
        Disk[] disks = [Scans.NewDisk(label: "early").With("old", values), Scans.NewDisk().With("old", values[..(20 * 32)])];

        var last = Scans.Check(Scans.Run(disks, [.. values.Chunk(32).Select(value => Scans.Written(value))])).Findings[^1];

        Assert.That((last.Capture, last.Message), Is.EqualTo(("early", "2 values are in cleartext in old of n1")));
    }
}
