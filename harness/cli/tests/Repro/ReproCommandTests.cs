using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Repro;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Cli.Tools.Manual;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class ReproCommandTests
{
    private const string StandIn = "--node-env ELASTICKV_PROFILE=upstream --node-env ELASTICKV_DEFECT=upstream";

    [TestCase("repro U-700", "nearest are U-70,")]
    [TestCase("explain u-7", "nearest are U-07,")]
    [TestCase("repro --against old", "name one id")]
    [TestCase("repro U-78 --bisect", "has a reproduction")]
    [TestCase("repro U-70 --bisect --driver process", "add --node-binary")]
    [TestCase("scenario rollout-quiet --bisect --driver process", "add --node-binary")]
    [TestCase("repro U-70 --repeat 0", "out of range")]
    [TestCase("repro --fixed U-70", "known-issue --fixed")]
    [TestCase("repro --fixed --reproductions no-such-folder", "create it")]
    [TestCase("repro none.txt", "does not exist")]
    public async Task Bad_input_is_refused(string line, string reason) =>
        (await CommandLineRun.OfAsync(line.Split(' '))).IsBadInput(reason);

    [TestCase("U-70", 0, "50 rounds")]
    [TestCase("U-72", 0, "10 rounds")]
    [TestCase("U-86", 2, "the node has no points")]
    [TestCase($"U-22 {StandIn}", 1, "putObject")]
    [TestCase($"U-147 {StandIn}", 1, "checkpoint disagrees", Category = "Nightly")]
    [TestCase($"U-148 {StandIn}", 1, "unknown key_id", Category = "Nightly")]
    [Category("Slow")]
    public async Task Requests_decide_the_exit_code(string line, int code, string text)
    {
        var run = await CommandLineRun.OfAsync(["repro", .. line.Split(' '), "--node-binary", BuiltPrograms.Node]);

        Assert.That(run.Code, Is.EqualTo(code), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain(text));
    }

    [Test]
    public async Task A_custom_entry_loads_its_request_file_from_the_list_folder_and_reports_its_impact()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("own.txt"), "NOSUCH k => 1");
        await File.WriteAllTextAsync(
            folder.At("list.json"),
            """[{"id":"X","link":"","signature":"write-lost","reproduction":{"run":"own.txt"}}]""");

        var run = await CommandLineRun.OfAsync(
            "repro", "X", "--bisect", "--known-issues", folder.At("list.json"), "--node-binary", BuiltPrograms.Node);
        var report = await CommandLineRun.OfAsync("explain", "X", "--known-issues", folder.At("list.json"));

        Assert.That(run.Code, Is.EqualTo(125), run.Output + run.Error);
        Assert.That(report.Output, Does.Contain("loses data").And.Contain("NOSUCH k"));
    }

    [Test]
    public async Task The_regression_tests_are_the_fixed_bugs_and_the_folder_of_the_project()
    {
        using var folder = new TestFolder();
        Directory.CreateDirectory(folder.At("tests"));
        await File.WriteAllTextAsync(folder.At("tests/own.txt"), "GET k => null");
        await File.WriteAllTextAsync(folder.At("tests/README.md"), "No test.");
        await File.WriteAllTextAsync(folder.At("p.json"), """{"drop-known":["U-97"],"reproductions":"tests"}""");

        var run = await CommandLineRun.OfAsync("repro", "--fixed", "--dry-run", "--project", folder.At("p.json"));

        Assert.That(run.Output, Does.Contain("runs u-97.txt").And.Contain("runs u-70.txt").And.Contain("own.txt"));
        Assert.That(run.Output, Does.Not.Contain("u-20.txt").And.Not.Contain("u-08.json"), "open bugs and scenarios");
        Assert.That(run.Output, Does.Match(@"Not tested[^#]* U-03\b"));
    }

    [Test]
    public async Task A_job_without_regression_tests_says_that_it_tests_nothing()
    {
        var run = await CommandLineRun.OfAsync("repro", "--fixed", "--known-issues", "none");

        Assert.That(run.Output, Does.Match("(?i)warning.*Nothing was tested"), run.Error);
        Assert.That(run.Code, Is.Zero);
    }

    [TestCase("scenario.json", ExpectedResult = 254)]
    [TestCase("deeper/incr.req", ExpectedResult = 254)]
    [TestCase("listed.json", ExpectedResult = 0)]
    [TestCase("incr.txt~", ExpectedResult = 0)]
    public async Task<int> A_file_among_the_reproductions_that_nothing_would_run_is_refused(string name)
    {
        using var folder = new TestFolder();
        Directory.CreateDirectory(folder.At("deeper"));
        await File.WriteAllTextAsync(folder.At(name), "{}");
        await File.WriteAllTextAsync(
            folder.At("list.json"), """[{"id": "KV-1", "link": "", "reproduction": {"run": "listed.json"}}]""");

        var run = await CommandLineRun.OfAsync(
            "repro", "--fixed", "--dry-run", "--reproductions", folder.Path, "--known-issues", folder.At("list.json"));

        Assert.That(run.Error, run.Code == 0 ? Is.Empty : Does.Contain($"{name} would not be run"));
        return run.Code;
    }

    [TestCase(1, """{"body":{"commit_index":"7","success":true}}""", ExpectedResult = Verdict.Valid)]
    [TestCase(2, """{"body":{"value":"v"}}""", ExpectedResult = Verdict.Valid)]
    [TestCase(2, """{"body":{}}""", ExpectedResult = Verdict.Invalid)]
    public Verdict The_file_of_U77_accepts_a_node_that_has_its_service(int row, string reply)
    {
        var files = new ReproFiles(KnownIssueChoice.Nothing with { Sources = [KnownIssueFile.Shipped] });
        var file = files.FindRequests(files.Issues.Single(issue => issue.Id == "U-77"))!;

        return file.Rows[row].Check(JsonNode.Parse(reply), "");
    }

    [TestCase("\"fixed\":\"abc123\",", "not tested", ExpectedResult = 0)]
    [TestCase("", "did not show", ExpectedResult = 2)]
    [Category("Slow")]
    public async Task<int> A_listed_fix_whose_test_cannot_run_is_only_named(string field, string result)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("runs.txt"), "GET k${ns} => null");
        await File.WriteAllTextAsync(folder.At("fails.txt"), "NOSUCH k => 1");
        await File.WriteAllTextAsync(folder.At("list.json"), $$$"""
            [{"id":"X","link":"","fixed":"abc123","reproduction":{"run":"runs.txt"}},
             {"id":"Y","link":"",{{{field}}}"reproduction":{"run":"fails.txt"}}]
            """);

        var run = await CommandLineRun.OfAsync(
            "repro", "--fixed", "--known-issues", folder.At("list.json"), "--drop-known=Y",
            "--node-binary", BuiltPrograms.Node);

        Assert.That(run.Output, Does.Contain($"1 {result}"), run.Error);
        return run.Code;
    }

    [TestCase("X", "DID NOT SHOW: X", ExpectedResult = 2)]
    [TestCase("--fixed", "FAIL: X", ExpectedResult = 1)]
    [Category("Slow")]
    public async Task<int> Another_wrong_reply_is_printed_and_fails_only_a_regression_test(string word, string end)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("x.txt"), "INCR k${ns} => 7 not 8");
        await File.WriteAllTextAsync(
            folder.At("list.json"), """[{"id":"X","link":"","fixed":"abc123","reproduction":{"run":"x.txt"}}]""");

        var run = await CommandLineRun.OfAsync(
            "repro", word, "--known-issues", folder.At("list.json"), "--node-binary", BuiltPrograms.Node);

        Assert.That(run.Output, Does.Contain(end).And.Contain("actual:   1").And.Not.Contain("is back"), run.Error);
        return run.Code;
    }

    [Test]
    public async Task A_dry_run_accepts_every_shipped_reproduction()
    {
        var run = await CommandLineRun.OfAsync("repro", "--dry-run", "--project", "none");

        Assert.That((run.Code, run.Error), Is.EqualTo((0, "")));
        Assert.That(
            KnownIssueFile.ShippedIssues.Where(issue =>
                issue.ReproducedBy is { } name
                && !run.Output.Contains($"# {issue.Id} runs {name}", StringComparison.Ordinal)),
            Is.Empty);
    }

    [Test]
    public void Every_shipped_reproduction_can_be_read_and_planned()
    {
        var files = new ReproFiles(KnownIssueChoice.Nothing with { Sources = [KnownIssueFile.Shipped] });
        var builtIn = files.Issues
            .Where(one => files.FindRequests(one) is null && files.FindScenario(one)?.PlanOf(1, Overrides.None) is null)
            .Select(issue => issue.ReproducedBy)
            .OfType<string>();

        Assert.That(builtIn.Except(ScenarioCatalogue.All.Select(one => one.Name), StringComparer.Ordinal), Is.Empty);
    }

    [Test]
    public void The_page_of_findings_is_up_to_date()
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs/findings.md"));

        Assert.That(page, Is.EqualTo(FindingsPage.Update(page)), "run make docs");
    }
}
