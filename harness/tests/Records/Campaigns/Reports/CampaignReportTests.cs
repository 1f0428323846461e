using System.Collections.Immutable;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Records.Reports;
using Elastickv.Jepsen.Harness.Tests.Records.Twins;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Reports;

[TestFixture]
internal sealed class CampaignReportTests
{
    private static readonly CampaignRun Good = CampaignSample.Run("quiet");
    private static readonly CampaignRun Bad = CampaignSample.Run("reset", seed: 7);
    private static readonly CampaignRun Worse = CampaignSample.Run("reset", seed: 8);
    private static readonly CampaignRun Broken = CampaignSample.Run("broken");
    private static readonly CampaignRun Left = CampaignSample.Run("left");

    private static readonly CampaignResult Result = new(
        new Campaign("gate", IsComplete: true, [Good, Bad, Worse, Broken, Left]) { Impossible = ["clock-jump: no stub"] },
        [
            CampaignSample.Outcome(Good, Verdict.Valid),
            CampaignSample.Outcome(Bad, Verdict.Invalid, "slow | <b>proof</b> \u0001", seconds: 90),
            CampaignSample.Outcome(Worse, Verdict.Invalid, "quick proof", seconds: 30),
            CampaignSample.Outcome(Broken, verdict: null, "no room"),
        ]);

    [Test]
    public void The_summary_lists_the_verdict_causes_and_replay_commands() => Assert.That(
        CampaignSummary.Of(Result).Split('\n'),
        Is.SupersetOf((string[])
        [
            "INVALID: 1 new finding; 5 runs (2 invalid, 1 valid, 1 unknown, 1 not tested).",
            "1. an older value was served after a newer one, in 2 runs",
            "   actual: quick proof",
            "   replay: elastickv-jepsen scenario reset --seed 8",
            "unknown: broken registers process seed 1: the suite failed: no room",
            "   replay: elastickv-jepsen scenario broken --seed 1",
            "  left registers process seed 1",
            "  clock-jump: no stub",
        ]));

    [Test]
    public void The_summary_of_a_valid_campaign_adds_only_that_no_collection_was_seen() => Assert.That(
        CampaignSummary.Of(new CampaignResult(
            new Campaign("gate", IsComplete: true, [Good]), [CampaignSample.Outcome(Good, Verdict.Valid)])),
        Does.Match(@"^VALID: 1 run \(1 valid\)\.\n\nNot seen in any run\n  A collection of old versions.*\n\z"));

    [Test]
    public void A_passing_campaign_counts_the_runs_that_had_no_idle_time()
    {
        var campaign = new Campaign("pull-request", IsComplete: false, [Good])
        {
            Skipped = [new(Left, new(UntestedReason.LeftOut, "left", "no time"))],
            Unsupported = [new(UntestedReason.LeftOut, "new flags and calls", "a, b")],
        };

        var screen = CampaignConclusion.Of(new(campaign, [CampaignSample.Outcome(Good, Verdict.Valid)]), "folder");

        Assert.That(screen, Does.Contain("Left out: 1 run for lack of idle time, 1 item on purpose."));
        Assert.That(screen, Does.EndWith("VALID: 1 run (1 valid); 1 more left out for lack of time.\n"));
    }

    [Test]
    public void The_conclusion_has_at_most_30_lines_and_the_verdict_last([Values(1, 6, 9, 40)] int causes)
    {
        var runs = Enumerable.Range(0, 60).Select(number => CampaignSample.Run($"s{number}")).ToList();
        var outcomes = runs.Take(50).Select((run, number) => CampaignSample.Outcome(run, Verdict.Unknown) with
        {
            Judgement = CampaignSample.Judgement(number < causes ? Verdict.Invalid : Verdict.Unknown, "two\nlines", $"bug-{number}"),
        });
        var result = new CampaignResult(new Campaign("gate", IsComplete: true, [.. runs]), [.. outcomes]);

        var lines = CampaignConclusion.Of(result, "folder").TrimEnd().Split('\n');

        Assert.That(lines, Has.Length.AtMost(30).And.Contain("   replay: elastickv-jepsen scenario s0 --seed 1"));
        Assert.That(
            lines[^1], Does.StartWith($"INVALID: {causes} new finding").And.Contain($"60 runs ({causes} invalid"));
        Assert.That(
            lines.Any(line => line.StartsWith($"{causes}. ", StringComparison.Ordinal)), Is.EqualTo(causes < 40));
        Assert.That(
            lines.Count(line => line.StartsWith("Unknown: ", StringComparison.Ordinal)),
            Is.EqualTo(causes == 1 ? 3 : 0));
    }

    [Test]
    public void The_worst_finding_and_its_command_stay_within_30_lines_and_routine_logs_go_to_the_details()
    {
        var life = LifeSample.Create(hasBase: true);
        var worst = life.Differences[0] with
        {
            Requests = [.. Enumerable.Range(0, 40).Select(step => $"step {step}")],
            Evidence =
            [
                .. Enumerable.Range(0, 20).Select(node => $"log of n{node}: failed to serve"),
                "log of n1: 2027/01/05 16:23:51 INFO Shutting down",
            ],
        };
        var others = Enumerable.Range(0, 9).Select(number => worst with { Cause = $"another {number}" });
        var result = Result with { Stages = [new AnswersResult(life with { Differences = [worst, .. others] })] };

        var screen = CampaignConclusion.Of(result, "folder");

        Assert.That(screen.TrimEnd().Split('\n'), Has.Length.AtMost(30));
        Assert.That(screen, Does.Match("(?s)^1. .*does not serve.*step 39.*actual:.*Next step: Fix your change"));
        Assert.That(new[] { screen, MarkdownSummary.Of(result) }, Has.None.Contains("Shutting down"));
        Assert.That(CampaignPage.Format(result), Does.Match("Routine log lines.*Shutting down"));
    }

    [Test]
    public void The_screen_of_a_night_counts_the_guard_cases_that_it_left_out()
    {
        var run = CampaignSample.Outcome(CampaignSample.Run("a"), Verdict.Valid);
        var passed = new CampaignResult(new("nightly", IsComplete: false, [run.Run]), [run]);
        var lives = new TwinReport("base", "candidate", Seed: 1)
        {
            Protocols = [new("lives", 200, 200, 50, [])],
            NotCompared = [$"lives: 431 guard cases, {TwinReport.LateCases}", "lives: the build lacks rewrite"],
        };

        var screen = CampaignConclusion.Of(passed with { Stages = [new LivesResult(new(lives))] }, "folder");

        Assert.That(screen, Does.Contain("Not run in the lives: 431 guard cases").And.Not.Contain("lacks rewrite"));
    }

    [TestCase(Verdict.Valid, ExpectedResult = null)]
    [TestCase(Verdict.Invalid, ExpectedResult = "elastickv-jepsen explain store/reset")]
    [TestCase(Verdict.Unknown, ExpectedResult = "elastickv-jepsen scenario reset --seed 7")]
    [TestCase(null, ExpectedResult = "elastickv-jepsen doctor")]
    public string? The_next_step_follows_from_the_worst_finding(Verdict? verdict) => new CampaignDocument(
        new(new Campaign("nightly", IsComplete: false, [Bad]), [CampaignSample.Outcome(Bad, verdict)])).Next?.Command;

    [Test]
    public void A_passing_pull_request_ends_in_at_most_18_lines_however_many_warnings_it_has()
    {
        var runs = Enumerable.Range(0, 40).Select(number => CampaignSample.Run($"s{number}")).ToList();
        var outcomes = runs.Select(run => CampaignSample.Outcome(run, Verdict.Invalid) with
        {
            Judgement = CampaignSample.Judgement(Verdict.Invalid) with { PassedAsRare = true },
            AcceptsKnown = true,
        });
        var result = new CampaignResult(
            new Campaign("pull-request", IsComplete: false, [.. runs]) { AcceptsKnown = true }, [.. outcomes]);

        var lines = CampaignConclusion.Of(result, "folder").TrimEnd().Split('\n');

        Assert.That(lines, Has.Length.AtMost(18).And.Some.StartsWith("Warning: "));
        Assert.That(lines[^1], Does.StartWith("VALID"));
    }

    [Test]
    public void A_new_format_leads_to_the_command_that_describes_it()
    {
        var run = CampaignSample.Outcome(Bad, Verdict.Unknown);
        var check = run.Judgement!.Results[0];
        var row = check.Findings[0] with { Addition = new(Topic.Row, ["!new|"]) { Is = InventoryLine.Replicated } };
        run = run with { Judgement = new([check with { Findings = [row] }]) };

        Assert.That(
            new CampaignDocument(new(new Campaign("nightly", IsComplete: false, [Bad]), [run])).Next?.Command,
            Is.EqualTo("elastickv-jepsen formats store/reset --add-to jepsen-formats.json"));
    }

    [Test]
    public void An_undecided_finding_precedes_the_notice_of_a_deadline()
    {
        var run = CampaignSample.Outcome(Bad, Verdict.Invalid);
        var cause = run.Judgement!.Causes[0] with { Signature = "stale-read" };
        run = run with
        {
            Judgement = run.Judgement with { Causes = [cause] },
            Comparison = new(Verdict.Unknown, "stopped", [new("stale-read", CauseStatus.Undecided, default, default)]),
        };
        var document = new CampaignDocument(new(new Campaign("pull-request", IsComplete: false, [Bad]), [run])
        {
            Stages = [new OverdueStages(["the time ran out"])],
        });

        Assert.That(document.Problems[0].Text, Does.Contain(cause.What));
        Assert.That(document.Next?.Command, Is.EqualTo(Bad.Command));
    }

    [Test]
    public void A_missing_shard_leads_to_running_it()
    {
        var result = new CampaignResult(
            new Campaign("nightly", IsComplete: false, [Good]), [CampaignSample.Outcome(Good, Verdict.Valid)])
        {
            Incomplete = ["shard 2/2 is missing"],
        };

        Assert.That(new CampaignDocument(result).Next?.Text, Does.Contain("shards again"));
    }

    [Test]
    public void An_error_that_keeps_coming_leads_to_its_bug_report()
    {
        var run = CampaignSample.Outcome(Bad, Verdict.Invalid);
        var error = new Finding(MechanismCatalogue.KeepsFailing, "ERR no primary");
        var cause = new Cause(MechanismCatalogue.KeepsFailing, "an unknown error", error, 1);
        var result = Result with { Outcomes = [run with { Judgement = run.Judgement! with { Causes = [cause] } }] };

        Assert.That(new CampaignDocument(result).Next?.Command, Is.EqualTo("elastickv-jepsen explain store/reset"));
    }

    [TestCase(Direction.Looser, "1. a guard is gone at a start; before: exits: bad key")]
    [TestCase(Direction.Stricter, "1. a start is now refused: runs")]
    [TestCase(Direction.Changed, "1. a start has another result: exits: bad key -> runs")]
    public void A_change_is_named_in_plain_words_and_JUnit_has_its_next_step(Direction direction, string title)
    {
        var line = ApprovalLine.Create(direction, "start", ["phase GBS"], "groups, restart", "exits: bad key");
        var cause = $"lives: {line.Title}: phase GBS";
        var change = new TwinDifference(cause, ["0. start"], "status", "exits: bad key", "runs")
        {
            IsOfLife = true,
            Direction = direction,
            Subject = "start",
            Approval = $"{line}",
        };
        var report = LifeSample.Create(hasBase: true) with { Differences = [change], NotCompared = ["DBSIZE"] };
        var result = new CampaignResult(new Campaign("pull-request", IsComplete: false, []), [])
        {
            Stages = [new AnswersResult(report with { ApprovalFile = "approved/" })],
        };

        var screen = CampaignConclusion.Of(result, "folder");
        var junit = ReadJUnit(result).Descendants("failure").Single();

        Assert.That(screen, Does.StartWith($"{title}\n").And.Not.Contains("GBS").And.Not.Contains("lives"));
        Assert.That(junit.Value, Does.Contain("elastickv-jepsen approve").And.Not.Contains("DBSIZE"));
    }

    [Test]
    public void JUnit_has_a_case_for_each_scenario_and_checker_whatever_the_seed()
    {
        var root = ReadJUnit();
        var cases = root.Descendants("testcase")
            .ToDictionary(
                test => $"{(string?)test.Attribute("classname")} {(string?)test.Attribute("name")}",
                test => test.Elements().FirstOrDefault()?.Name.LocalName,
                StringComparer.Ordinal);

        Assert.That(cases, Is.EquivalentTo(new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["quiet registers process carried-out"] = null,
            ["quiet registers process linearizable"] = null,
            ["quiet registers process stats"] = null,
            ["reset registers process carried-out"] = null,
            ["reset registers process linearizable"] = "failure",
            ["reset registers process stats"] = null,
            ["broken registers process carried-out"] = "error",
            ["left registers process carried-out"] = "skipped",
            ["campaign complete"] = "error",
        }));
    }

    [Test]
    public void JUnit_totals_are_correct_and_node_output_is_escaped()
    {
        var root = ReadJUnit();

        Assert.Multiple(() =>
        {
            Assert.That(root.Attributes().Select(count => $"{count}"), Is.EqualTo(["name=\"gate\"", "tests=\"9\"", "failures=\"1\"", "errors=\"2\""]));
            Assert.That(root.Descendants("testcase").Sum(test => (double?)test.Attribute("time") ?? 0), Is.EqualTo(160));
            Assert.That(
                root.Descendants("failure").Single().Value,
                Does.Contain("slow | <b>proof</b> \\u0001\nreplay: elastickv-jepsen scenario reset --seed 7"));
        });
    }

    [Test]
    public void The_JUnit_report_matches_the_schema()
    {
        var troubles = JUnitSchema.Check(ReadJUnit());
        var wrong = ReadJUnit();
        wrong.SetAttributeValue("skipped", 1);
        wrong.Descendants("testcase").First().AddBeforeSelf(wrong.Descendants("testcase").First());

        Assert.That(troubles, Is.Empty);
        Assert.That(JUnitSchema.Check(wrong), Has.Exactly(2).Items);
    }

    [Test]
    public void Accepted_known_issues_get_one_line_below_a_new_cause()
    {
        var (known, mixed) = (Accept(OutcomeSample.OnlyKnown), Accept(OutcomeSample.WithNewCause));

        Assert.That(
            MarkdownSummary.Of(known), Does.StartWith("## What is new? No new bug\n\nnightly: VALID: only known issues"));
        Assert.That(
            MarkdownSummary.Of(mixed),
            Does.Match("(?s)INVALID: 1 new finding.*n2 returned A.*Known bugs seen: U-03"));
        Assert.That(
            CampaignConclusion.Of(mixed, "store"),
            Does.Match("(?s)^1. a stale read.*Known bugs seen: U-03.\n"));

        static CampaignResult Accept(RunVerdict verdict) => new(
            new Campaign("nightly", IsComplete: false, [Bad]) { AcceptsKnown = true },
            [CampaignSample.Outcome(Bad, Verdict.Invalid) with { Judgement = verdict, AcceptsKnown = true }]);
    }

    [Test]
    public void Markdown_escapes_node_output()
    {
        ImmutableArray<CampaignOutcome> outcomes = [CampaignSample.Outcome(Bad, Verdict.Invalid, "slow | <b>proof</b>")];
        var markdown = MarkdownSummary.Of(new CampaignResult(new Campaign("nightly", IsComplete: false, [Bad]), outcomes));

        Assert.That(markdown, Does.Contain("nightly: INVALID: 1 new finding; 1 run")
            .And.Contains("<pre>\nactual: slow | &lt;b>proof&lt;/b>\n")
            .And.Contains("\n    elastickv-jepsen scenario reset --seed 7\n"));
    }

    private static XElement ReadJUnit(CampaignResult? result = null)
    {
        using var stream = new MemoryStream();
        JUnitReport.Write(result ?? Result, stream);
        stream.Position = 0;
        return XElement.Load(stream);
    }
}
