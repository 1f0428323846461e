using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Trends;
using Elastickv.Jepsen.Harness.Tests.Records.Archives;

namespace Elastickv.Jepsen.Harness.Tests.Records.Trends;

internal class TrendTests
{
    [Test]
    public void A_cause_trend_has_its_first_and_last_run_and_the_number_of_runs_since()
    {
        RunOutline[] runs =
        [
            ArchiveSample.Outline(0),
            ArchiveSample.Outline(1, causes: ["lost", "twice"]),
            ArchiveSample.Outline(2, causes: ["twice"]),
            ArchiveSample.Outline(3, scenario: "another"),
            ArchiveSample.Outline(4),
        ];

        Assert.That(CauseTrend.Of(runs), Is.EqualTo(new[]
        {
            new CauseTrend("twice", "twice happened", 2, runs[1], runs[2], 1),
            new CauseTrend("lost", "lost happened", 1, runs[1], runs[1], 2),
        }));
    }

    [Test]
    public void A_scenario_is_flaky_if_its_verdict_changes_on_the_same_build()
    {
        RunOutline[] runs =
        [
            ArchiveSample.Outline(0, Verdict.Valid, "a", "flaky"),
            ArchiveSample.Outline(1, Verdict.Invalid, "a", "flaky"),
            ArchiveSample.Outline(2, Verdict.Invalid, "a", "flaky"),
            ArchiveSample.Outline(3, Verdict.Valid, "a", "mended"),
            ArchiveSample.Outline(4, Verdict.Valid, "a", "mended"),
            ArchiveSample.Outline(5, Verdict.Unknown, "b", "mended"),
            ArchiveSample.Outline(6, Verdict.Valid, "b", "once"),
        ];

        var trends = KindTrend.Of(runs).ToList();

        Assert.That(trends.Select(trend => (trend.Name, trend.Flakiness)), Is.EqualTo(new (string, double?)[] { ("flaky", 0.5), ("mended", 0), ("once", null) }));
        Assert.That(trends[1], Is.EqualTo(new KindTrend("mended", 3, 2, 0, 1) { Repeated = 1, Flips = 0 }));
    }

    [TestCase(null, "sha256:a", "sha256:a", ExpectedResult = 1.0)]
    [TestCase(null, "sha256:a", "sha256:b", ExpectedResult = null)]
    [TestCase("c0ffee", "sha256:a", "sha256:b", ExpectedResult = null)]
    [TestCase(null, null, null, ExpectedResult = null)]
    public double? Only_runs_of_one_identified_build_can_be_flaky(string? commit, string? first, string? second) =>
        KindTrend.Of(
        [
            ArchiveSample.Outline(0, Verdict.Invalid, commit) with { Digest = first },
            ArchiveSample.Outline(1, Verdict.Valid, commit) with { Digest = second },
        ]).Single().Flakiness;

    [Test]
    public void Runs_with_a_planted_defect_are_a_kind_of_their_own() => Assert.That(
        KindTrend.Of([ArchiveSample.Outline(0, Verdict.Valid), ArchiveSample.Outline(1) with { Defect = "stale-read" }]).Select(trend => trend.Name),
        Is.EqualTo(new[] { "rollout", "rollout with stale-read" }));

    [Test]
    public void Speeds_are_aggregated_per_build()
    {
        static RunSpeed Speed(string commit, double median, long ok) =>
            new(ArchiveSample.Start, Build(commit), new PhaseSpeed("phase1", "read", 10)
            { Ok = ok, Failed = 0, Info = 0, Median = median, Percentile99 = 2 * median });
        static ArchivedBuild Build(string commit) => new("elastickv", commit, Digest: null);

        Assert.That(SpeedTrend.Of([Speed("a", 1, 100), Speed("a", 9, 300), Speed("a", 2, 200), Speed("b", 3, 0)]), Is.EqualTo(new[]
        {
            new SpeedTrend(Build("a"), "phase1", "read", 3, 20, 2, 4),
            new SpeedTrend(Build("b"), "phase1", "read", 1, 0, 3, 6),
        }));
    }

    [Test]
    public void A_known_issue_is_one_row_and_new_causes_precede_known_ones()
    {
        var halt = new CauseOutline("node-halted", "keys missed", 1) { Signature = "keys-missed", KnownIssue = "U-11" };
        CauseOutline[] causes =
        [
            halt with { Signature = null, KnownIssue = null },
            new("node-halted", "a panic", 1) { Signature = "node-down: panic" },
            halt,
            halt with { Mechanism = "sidecar-missing" },
        ];
        var runs = causes.Select((cause, number) => ArchiveSample.Outline(number, Verdict.Invalid) with
        {
            Causes = [cause],
            RecordedOutcome = number switch { 0 => null, 1 => Verdict.Invalid, _ => Verdict.Valid },
        }).ToList();

        Assert.That(
            CauseTrend.Of(runs).Select(trend => (trend.Status, trend.Runs)),
            Is.EqualTo([("new", 1), ("known issue U-11", 3)]));
        Assert.That(KindTrend.Of(runs).Single().Valid, Is.EqualTo(2));
    }

    [Test]
    public void Bugs_that_share_a_signature_have_a_row_each()
    {
        const string Mechanism = "not-linearizable";
        var plain = new CauseOutline(Mechanism, "the history is not linearizable: sets", 1) { Signature = Mechanism };
        CauseOutline[] causes =
        [
            plain with { KnownIssue = "U-08" },
            plain with { KnownIssue = "U-08", Signature = "stale-read" },
            plain with { KnownIssue = "U-70" },
            plain with { Issue = "U-70" },
            plain,
            plain with { What = "LTRIM on a list: the reply is wrong" },
            plain with { What = "a title", Step = "LTRIM on a list: the reply is wrong" },
            plain with { What = "another title", Step = "DEL on a set: the reply is wrong" },
        ];
        var runs = causes.Select((cause, number) => ArchiveSample.Outline(number, Verdict.Invalid) with
        {
            Causes = [cause],
            RecordedOutcome = Verdict.Invalid,
        });

        Assert.That(
            CauseTrend.Of([.. runs]).Select(trend => (trend.Status, trend.Runs)),
            Is.EqualTo([
                ("new", 1), ("new", 2), ("new", 1),
                ("new in 1 of 2, else known issue U-70", 2), ("known issue U-08", 2),
            ]));
    }

    [TestCase("lost", 0)]
    [TestCase("another", 1)]
    public void Adding_a_bug_to_the_known_issues_is_not_counted_as_a_verdict_flip(string accepted, int flips)
    {
        var before = ArchiveSample.Outline(0, Verdict.Invalid, causes: ["lost"]);
        var after = before with
        {
            Causes = [new(accepted, "", 1) { KnownIssue = "EK-1" }],
            RecordedOutcome = Verdict.Valid,
        };

        Assert.That(KindTrend.Of([before, after]).Single().Flips, Is.EqualTo(flips));
    }
}
