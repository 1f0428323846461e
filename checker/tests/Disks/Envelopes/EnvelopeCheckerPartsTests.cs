using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class EnvelopeCheckerPartsTests
{
    [Test]
    public void A_disk_without_rows_or_entries_is_reported()
    {
        var result = Check(Sketch.Run(Sketch.Node("n1", Sketch.Empty(2, 2)).WithStore(Sketch.Applied(2)), Sketch.Node("n2")));

        Assert.That(result.Findings.Select(found => (result.Checker, found.Kind, found.Node)), Is.EqualTo([("envelopes", "nothing-read", "n2")]));
    }

    [TestCase("n2", ExpectedResult = new[] { "final" })]
    [TestCase("n1", ExpectedResult = new[] { "f1-kill", "final" })]
    public string?[] Only_a_newcomer_may_be_empty_and_only_during_the_run(string newcomer)
    {
        var run = Sketch.RunOf(Sketch.Node("n2").Image("f1-kill"), Sketch.Node("n2").Image("final")) with
        {
            Timeline =
            [
                new RunEvent(1, RunEventKind.NodeStart, StartReason.Newcomer, [newcomer], null),
                new RunEvent(2, RunEventKind.Healed, "healed", ["n2"], null),
            ],
        };

        return [.. Check(run).Findings.Where(found => found.Kind == "nothing-read").Select(found => found.Capture)];
    }

    [TestCase(true, true, CanaryType.Text, CanaryType.ListItem)]
    [TestCase(true, false, CanaryType.ListItem)]
    [TestCase(false, false, CanaryType.Text)]
    public void Written_strings_require_at_least_one_compared_value_if_the_store_has_rows(bool hasRows, bool isDoubt, params string[] types)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Empty(2, 2)).WithStore(hasRows ? [Sketch.Applied(2)] : []));

        var result = Check(run with { Canaries = [.. types.Select(type => new Canary(Phase.Phase0, "k", new byte[40], Acked: false) { Type = type })] });

        Assert.That(result.Findings.SingleOrDefault()?.Kind, Is.EqualTo(isDoubt ? "control-dark" : null));
    }

    [Test]
    public void One_cursor_of_a_rewrite_allows_sealed_rows_below_the_cutover([Values] bool hasCursor)
    {
        var third = hasCursor ? new ForgedRow([.. "!encryption|rewrite|cursor|"u8], [1]) : Sketch.Applied(100);

        var result = Check(Sketch.Run(Sketch.Node("n1").WithSnapshot(100, Sketch.Writer(1, "n1"), Sketch.Sealed("a", 5), third)));

        Assert.That(result.Findings.SingleOrDefault()?.Kind, Is.EqualTo(hasCursor ? null : "sealed-too-early"));
    }

    [Test]
    public void A_row_without_an_index_is_dated_by_snapshots_and_compared_with_client_values()
    {
        var run = Sketch.Run(Sketch.Node("n1").WithSnapshot(100).WithSnapshot(150, Sealer.Clear("!redis|str|k", 5, Sealer.StringBody(new byte[40]))));

        var result = Check(run with { Canaries = [new Canary(Phase.Phase0, "k", new byte[40], Acked: true)] });

        Assert.That((result.Findings.Single().Kind, result.Looked["newest-values-compared"]), Is.EqualTo(("clear-after-cutover", 1L)));
    }

    [Test]
    public void A_store_is_measured_against_the_furthest_snapshot()
    {
        var node = Sketch.Node("n1").CommittedTo(0).WithFile("raft-engine", []).WithSnapshot(90, Sketch.Applied(90)).WithSnapshot(95).WithStore(Sketch.Applied(5));

        Assert.That(Check(Sketch.Run(node)).Findings.Said(), Has.One.Match(@"after index 5 .*index 90"));
    }

    [TestCase(Sketch.Store, "data")]
    [TestCase("data/n1/snap/a.snap", "snap")]
    public void A_file_that_cannot_be_opened_hides_no_violation_in_another(string path, string named)
    {
        var image = Sketch.Node("n1", new ForgedEntry(2, 5, [1])).WithFile("raft-engine", []).Image("final");

        var result = Check(Sketch.RunOf(image with { Files = image.Files.Add(new DiskFile(path, 4096, () => throw new IOException("gone"))) }));

        Assert.That(result.Findings.Said(), Has.One.StartsWith("framing-illegal"));
        Assert.That(result.Findings.Said(), Has.Member($"unreadable? {named} of n1 cannot be read: gone"));
    }

    private static CheckResult Check(RunRecord run) => new EnvelopeChecker().Check(run, CancellationToken.None);
}
