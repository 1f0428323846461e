using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class FixedBugTests
{
    [TestCase(true, ExpectedResult = "rollout-quiet duplicate-forward u-61")]
    [TestCase(false, ExpectedResult = "rollout-quiet")]
    public string A_complete_campaign_runs_the_scenarios_of_fixed_bugs(bool isComplete)
    {
        string[] ids = ["U-03", "U-17", "U-61", "U-70"];
        var known = new KnownIssueChoice(KnownIssueFile.ShippedIssues.RemoveAll(one => !ids.Contains(one.Id)), true);
        var node = Subjects.Name(Driver.Process, binary: null, image: null, commit: null);
        var subject = new CampaignSubject(new(Driver.Process, ""), MachineAbilities.OfProcesses, node)
        {
            Known = known with { Sources = [KnownIssueFile.Shipped] },
        };
        var definition = new CampaignDefinition([new() { Scenarios = ["rollout-quiet"] }]) { Complete = isComplete };

        var (runs, _) = CampaignSchedule.Plan(
            [(new CampaignPlanner(subject, FaultCatalogue.All), definition)], Timeout.InfiniteTimeSpan, 1);

        return string.Join(' ', runs.Select(run => run.Name));
    }

    [TestCase("--drop-known=U-06,U-85")]
    [TestCase("--known-issues=LIST")]
    [Category("Recorded")]
    public async Task A_run_names_the_fixed_bug_that_is_back_and_no_other_with_its_signature(string fix)
    {
        using var folder = new TestFolder();
        var archive = Path.Combine(Checkout.Root, "harness/cli/tests/Recordings/runs/restart-after-rotation.tar.xz");
        await Checkout.RunAsync("tar", "-xf", archive, "-C", folder.At("."));
        var signature = KnownIssueFile.ReadShipped().Single(issue => issue.Id == "U-06").Signature[0];
        await File.WriteAllTextAsync(folder.At("list.json"), $$"""
            {"id": "U-06", "link": "", "fixed": "abc123", "source": ["a.go missingRegistryRowBeforeBump"],
             "signature": "{{signature}}"}
            """);

        var run = await CommandLineRun.OfAsync(
            "judge", folder.At("restart-after-rotation"), "--known-issues=elastickv", "--accept-known",
            fix.Replace("LIST", folder.At("list.json"), StringComparison.Ordinal));

        Assert.That(run.Output, Does.Contain("INVALID: U-06 is back").And.Contain("missingRegistryRowBeforeBump"));
        Assert.That(run.Output, Does.Not.Contain("U-85 is back").And.Not.Contain("No match"));
    }

    [Test]
    [Category("Nightly")]
    public async Task A_campaign_and_its_merge_fail_by_the_name_of_a_bug_that_only_its_request_file_shows()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.At("idle.json"),
            """{"version":1,"settings":{"nodes":1,"unencrypted":true},"steps":[{"wait":{"entries":60}}]}""");
        await File.WriteAllTextAsync(folder.At("short.json"), """{"parts":[{"scenarios":["idle.json"]}]}""");
        await File.WriteAllTextAsync(
            folder.At("list.json"),
            """
            [{"id":"X","link":"","source":["a.go:1 rename"],"reproduction":{"run":"u-20.txt"}},
             {"id":"Y","link":"","reproduction":{"run":"c-02.txt"}}]
            """);

        var run = await CommandLineRun.OfAsync(
            "campaign", folder.At("short.json"), "--node-binary", BuiltPrograms.Node,
            "--node-env=ELASTICKV_PROFILE=upstream", "--node-env=ELASTICKV_DEFECT=rename-to-itself-deletes",
            "--known-issues", folder.At("list.json"), "--drop-known=X,Y", "--store", folder.At("store"));
        var merged = await CommandLineRun.OfAsync("merge", folder.At("store"), "--out", folder.At("out"));

        Assert.That((run.Code, merged.Code), Is.EqualTo((1, 1)), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain("Y did not come back").And.Match(@"(?s)\n  X is back.*\n1\. X is back"));
        Assert.That((await CommandLineRun.OfAsync("explain", folder.At("out"))).Output, Does.StartWith("# X is back"));
        Assert.That(merged.Output, Does.Contain("INVALID: X is back;").And.Contain("a.go:1 rename"));
        foreach (var report in (string[])["junit.xml", "report.html", "summary.txt", "verdict.json"])
            Assert.That(await File.ReadAllTextAsync(folder.At($"out/{report}")), Does.Contain("X is back"), report);
    }
}
