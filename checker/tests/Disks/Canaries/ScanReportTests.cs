using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries;

internal sealed class ScanReportTests
{
    private static readonly Canary[] Values =
        [.. Scans.Noise(32 * 23).Chunk(32).Select((value, at) => Scans.Written(value, $"r{at}"))];

    [Test]
    public void Unlisted_leaks_of_a_file_are_counted_by_category()
    {
        var kek = Scans.Noise(32, seed: 2);
        var disk = Scans.NewDisk().With("old", [.. Values.SelectMany(one => one.Value.ToArray()), .. kek]);
        var run = Scans.Run([disk], Values) with { Kek = kek };

        var result = Scans.Check(run);

        Assert.That((result.IsSample, result.Findings[^1].Weight), Is.EqualTo((true, 4)));
        Assert.That(result.Unlisted.Sum(sort => sort.Count), Is.EqualTo(4));
        Assert.That(Scans.Check(run with { ListsAllFindings = true }).Findings, Has.Length.EqualTo(24));
        result.Unlisted.Select(sort => $"{sort.Count} {sort.Like.Kind} {sort.Like.Whereabouts()}")
            .Append(result.Findings[^1].Message).Append(string.Join(' ', result.Looked)).AssertSnapshot();
    }

    [Test]
    public void Files_are_listed_by_their_leaks_and_then_by_node_and_path()
    {
        byte[] one = Values[0].Value.ToArray(), two = [.. one, .. Values[1].Value.Span];
        Disk[] disks =
            [Scans.NewDisk().With("c", one).With("b", one), Scans.NewDisk("n2").With("a", one).With("d", two)];

        Assert.That(
            string.Concat(Scans.Check(Scans.Run(disks, Values)).Findings.Select(leak => leak.File)),
            Is.EqualTo("ddbca"));
    }

    [Test]
    public void A_value_that_a_program_wrote_is_searched_for_in_its_export()
    {
        var began = new ActionBegan("export", Phase.Phase2, [Encoding.ASCII.GetString(Scans.Late)]);
        var export = new Disk("n1", CaptureLabel.Exports).With("all", [.. Enumerable.Reverse(Scans.Late)]).Image;

        Scans.Check(Scans.Run([Scans.NewDisk()], Values[0]) with
        {
            Timeline = [RunEvent.Of(1, ActionBegan.Kind, "a1", [], began)],
            Exports = [export with { Unseen = ["a socket"] }],
        }).AssertKinds("canary-leak not-looked-at?");
    }

    [TestCase("rewrite-values", RolloutResult.Done, ExpectedResult = "")]
    [TestCase("retire-storage-key", RolloutResult.NotDone, ExpectedResult = "")]
    [TestCase("slow-rewrite", null, ExpectedResult = "")]
    [TestCase("rewrite-values", RolloutResult.Unsupported, ExpectedResult = "control-dark?")]
    public string Old_values_may_be_gone_only_after_a_rewrite(string name, RolloutResult? ended) =>
        Scans.Check(Scans.Run([new Disk("n1")]) with
        {
            Timeline = ended is { } result
                ? [RunEvent.Of(1, RunEventKind.RolloutEnd, name, [], new RolloutEnded(result))]
                : [RunEvent.Of(1, RunEventKind.FaultBegin, name, [], new FaultBegan("f1"))],
        }).ListKinds();

    [Test]
    public void A_guessable_key_is_described_without_its_bytes([Range(0, 4)] int pattern)
    {
        byte[][] keys =
        [
            new byte[32], [.. " ~"u8, .. Scans.Late[2..]], [.. Scans.Noise(16), .. Scans.Noise(16)],
            [.. new byte[8], .. Scans.Noise(24)], [.. Enumerable.Range(0, 32).Select(at => (byte)(at * 7))],
        ];
        var cluster = new ForgedCluster();
        cluster.Wrapped[1] = Sealer.Wrap(cluster.Kek, keys[pattern], cluster.Bytes(12));

        Scans.Check(Sketch.Run(new ForgedNode(cluster, "n1"))).AssertKinds("key-guessable");
    }

    [Test]
    public void The_delete_character_is_not_printable() =>
        Assert.That(GuessableKey.FindPattern([0x7F, .. Scans.Late[1..]]), Is.Null);

    [TestCase(15, ExpectedResult = true)]
    [TestCase(16, ExpectedResult = false)]
    public bool A_key_is_guessable_if_at_most_half_of_its_steps_differ(int steps) => GuessableKey.FindPattern(
        [.. Enumerable.Range(0, 32).Select(at => (byte)Enumerable.Range(0, at).Sum(one => 1 + (one % steps)))])
        is not null;

    /// <summary>The first marker is sent at 0 ms, and the second at 2 ms. The third gets no answer.</summary>
    [TestCase(-1, true, "key-part-readable")]
    [TestCase(0, true, "key-part-readable")]
    [TestCase(2, true, "control-dark?")]
    [TestCase(0, false, "control-dark?")]
    [TestCase(null, true, "")]
    public void Readable_keys_count_only_if_sent_after_the_cutover(int? cutover, bool isStored, string kinds)
    {
        string[] markers = ["CNRYq7Lw0sXbT4mZ9cKdV2hJ", "CNRYa81GfPzR5nWy3uEoB6tS", "CNRYm4Hx9DvQ1kCj7YrN0pLe"];
        var bytes = Encoding.ASCII.GetBytes(isStored ? string.Join(' ', markers) : "");
        var sketch = new RunSketch();
        sketch.Call(0, "n2", "write", "k", value: $"""["members","{markers[0]}"]""");
        sketch.Call(0.002, "n2", "write", "k", value: $"""["fields","{markers[1]}"]""");
        var last = sketch.Call(0.004, "n2", "write", "k", "no answer: timeout", $"""["names","{markers[2]}"]""");
        var run = sketch.Run with
        {
            History = new([.. sketch.Run.History.Select(one =>
                one.Index == last ? one with { Type = OperationType.Info } : one)]),
        };

        var result = new ReadableKeysChecker().Check(
            run with
            {
                Timeline = cutover is { } time ? [new(time * 1_000_000, RunEventKind.Phase, Phase.Phase1, [], null)]
                    : [],
                Disks = [new Disk("n1").With("data/fsm.db/a", bytes).With("data/wal/a", bytes).Image, new Disk("n2")
                    .Image],
                KeysAreInScope = true,
            },
            CancellationToken.None);

        Assert.That(
            result.NotTested.SingleOrDefault()?.Why, cutover is null ? Does.StartWith("no envelope") : Is.Null);
        result.AssertKinds(kinds);
    }
}
