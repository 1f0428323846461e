using System.CommandLine;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Lives.Review;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class KnownIssueCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Test]
    public void Lists_combine_and_a_replay_command_selects_the_same_issues()
    {
        var mine = Write("""
            [{"id": "U-20", "link": "replaced", "signature": "a"},
             {"id": "M-1", "link": "", "signature": "b", "despite": ["U-03"], "scenario": "my-own-file"}]
            """);

        var choice = Choose("--known-issues", "elastickv", "--known-issues", mine, "--drop-known", "U-05,U-07");
        var replayed = Choose([.. ReplayCommand.Options(choice.RecordIn(new RunSubject("process", "node"))).Skip(2)]);

        var expected = KnownIssueFile.ReadShipped().Select(issue => issue.Id).Where(id => id is not "U-05");
        Assert.That(choice.Issues.Select(issue => issue.Id), Is.EqualTo(expected.Append("M-1")));
        Assert.That(choice.Issues.Single(issue => issue.Id == "U-20").Link, Is.EqualTo("replaced"));
        Assert.That(replayed.Issues.Select(issue => $"{issue}"), Is.EqualTo(choice.Issues.Select(issue => $"{issue}")));
    }

    [Test]
    public void A_fixed_entry_is_like_a_dropped_one_and_stays_out_of_replay_commands()
    {
        var mine = Write("""
            [{"id": "M-1", "link": "", "fixed": "abc123", "signature": "a", "avoid": {"commands": ["GET"]}},
             {"id": "M-2", "link": "", "signature": "b", "avoid": {"commands": ["SET"]}}]
            """);
        var node = new RunSubject("process", "node");

        var choice = Choose("--known-issues", mine, "--drop-known", "M-2");

        Assert.That(choice.Issues, Is.Empty);
        Assert.That(choice.Fixed.Select(issue => issue.Id), Is.EqualTo(["M-1", "M-2"]));
        Assert.That(choice.FindAvoidances(node, scenario: null), Is.Empty);
        Assert.That(choice.RecordIn(node).DroppedKnownIssues, Is.EqualTo(["M-2"]));
    }

    [TestCase("")]
    [TestCase("lives")]
    public async Task The_draft_for_a_life_covers_only_its_steps_and_its_violation(string stage)
    {
        const string Exit = "peer-stops: no row";
        var trial = new LifeTrial(Life.Parse("pair, bootstrap, old sidecar+log @0"), Base: null, new());
        var found = ChangeText.Describe(LifeChange.OfViolation(trial, Exit));
        new TwinReport("base", "candidate", 1) { Differences = [found] }
            .Write(Directory.CreateDirectory(Path.Combine(_folder, stage)).FullName);

        var run = await CommandLineRun.OfAsync("known-issue", _folder);

        var drafts = Choose("--known-issues", Write(run.Output)).Issues;
        var longer = Life.Parse("pair, restart, bootstrap, snapshot, old sidecar+log @1, lead");
        Assert.That(LifeBugs.Find(drafts, longer, Exit), Is.SameAs(drafts.Single()));
        Assert.That(LifeBugs.Find(drafts, longer, "peer-stops: another error"), Is.Null);
        Assert.That(LifeBugs.Find(drafts, Life.Parse("pair, bootstrap, old sidecar @0"), Exit), Is.Null);
    }

    [TestCase("stale-leadr")]
    [TestCase("stale-laeder")]
    public void A_misspelled_built_in_scenario_is_refused(string name) => Assert.That(
        () => Choose(
            "--known-issues", Write($$"""{"id": "a", "link": "", "signature": "b", "scenario": "{{name}}"}""")),
        Throws.Exception.With.Message.Contains("unknown scenario"));

    [TestCase("judge run --known-issues elastickv --drop-known U-0", "U-0 is in no list")]
    [TestCase("judge run --drop-known U-01", "needs a list")]
    [TestCase("judge run --known-issues", "--known-issues")]
    [TestCase("known-issue --shipped --add-to file", "alone")]
    public async Task Bad_options_are_refused(string line, string reason) =>
        (await CommandLineRun.OfAsync(line.Split(' '))).IsBadInput(reason);

    [Test]
    public async Task Explain_describes_a_known_issue_by_its_id() => Assert.That(
        (await CommandLineRun.OfAsync("explain", "u-07")).Output,
        Does.Contain("- Trigger: ").And.Contain("repro U-07"));

    [Test]
    public async Task The_printed_list_is_a_valid_file_with_the_shipped_issues() => Assert.That(
        Choose("--known-issues", Write((await CommandLineRun.OfAsync("known-issue", "--shipped")).Output))
            .Issues.Length,
        Is.EqualTo(KnownIssueFile.ReadShipped().Length));

    [Test]
    [Category("Slow")]
    public async Task The_new_causes_of_a_moved_campaign_are_explained_and_added_once()
    {
        await Checkout.RunAsync(
            "tar", "-xzf", "harness/cli/tests/Fixtures/store-529d455-invalid.tar.gz", "-C", _folder);
        var (store, latest) = (Path.Combine(_folder, "store"), Path.Combine(_folder, "store/latest"));
        var run = new RunStore(store).Runs.Single();
        await CommandLineRun.OfAsync("judge", run.Root);
        var order = new Dictionary<string, string> { ["campaign"] = "nightly", ["shard"] = "1/1" };
        var campaign = CampaignFolder.Open(store, order, DateTimeOffset.UnixEpoch);
        using (var journal = new Journal<CampaignEntry>(campaign.RunList))
            journal.Append(new CampaignEntry("random mixed process seed 1", 1, $"/runner/store/{run.Label}", null));
        var mine = Write("""[{"id": "M-1", "link": "", "signature": "b"} /* mine */]""");

        var explained = await CommandLineRun.OfAsync("explain", latest);
        var added = await CommandLineRun.OfAsync("known-issue", latest, "--add-to", mine);
        var text = await File.ReadAllTextAsync(mine);
        await CommandLineRun.OfAsync("known-issue", run.Root, "--add-to", mine);

        Assert.That(explained.Output, Does.Contain("## Steps to reproduce").And.Contain(run.Label), explained.Error);
        Assert.That(Choose("--known-issues", mine).Issues, Has.Length.GreaterThan(1), added.Error);
        Assert.That(await File.ReadAllTextAsync(mine), Is.EqualTo(text).And.Contain("/* mine */"));
        (await CommandLineRun.OfAsync("judge", latest)).IsBadInput(run.Label);
        await File.WriteAllTextAsync(campaign.Verdict, """{"verdict": "unknown"}""");
        await File.WriteAllTextAsync(campaign.Summary, "the summary");
        Assert.That((await CommandLineRun.OfAsync("judge", latest)).Code, Is.EqualTo(2));
    }

    [Test]
    [Category("Slow")]
    public async Task An_adopted_bug_keeps_its_count_and_reports_lead_to_its_entry()
    {
        await Checkout.RunAsync(
            "tar", "-xzf", "harness/cli/tests/Fixtures/store-8ca28e62-invalid.tar.gz", "-C", _folder);
        var (store, run) = (Path.Combine(_folder, "store"), Path.Combine(_folder, "store/latest"));
        var before = await CommandLineRun.OfAsync("judge", run);
        var draft = (await CommandLineRun.OfAsync("known-issue", run)).Output;
        var list = Write(draft.Replace("\"link\": \"\"", "\"link\": \"bugs/12.md\"", StringComparison.Ordinal));

        var after = await CommandLineRun.OfAsync("judge", run, "--known-issues", list, "--accept-known");
        await CommandLineRun.OfAsync("archive", store);

        Assert.That(new[] { before.Output, after.Output }, Has.All.Contain("2550 violations"));
        Assert.That(draft, Does.Not.Contain("at-most"));
        Assert.That((await CommandLineRun.OfAsync("trends", "--store", store)).Output, Does.Contain("bugs/12.md"));
    }

    private static KnownIssueChoice Choose(params string[] arguments)
    {
        var (options, command) = (new KnownIssueOptions(), new Command("test"));
        foreach (var option in options.All)
            command.Add(option);
        return options.Read(command.Parse(arguments));
    }

    private string Write(string text)
    {
        var path = Path.Combine(_folder, "my list.json");
        File.WriteAllText(path, text);
        return path;
    }
}
