using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class SuiteUpgradeTests
{
    private static readonly Plan Empty =
        new() { Version = Plan.CurrentVersion, Seed = 1, Settings = RandomPlans.Defaults, Steps = [] };

    private static readonly CampaignRun Finished = new("first", "process", Empty, "old/suite scenario first");

    private static readonly Campaign Old = new("gate", IsComplete: false, [Finished, Finished with { Name = "second" }])
    {
        KnownIssues = [new("A-1", "")],
    };

    [TestCase("suite", ExpectedResult = true)]
    [TestCase("suite,runs,known-issues", ExpectedResult = true)]
    [TestCase("suite,node", ExpectedResult = false)]
    [TestCase("runs", ExpectedResult = false)]
    [TestCase("known-issues", ExpectedResult = false)]
    public bool Only_what_comes_with_a_suite_may_change(string changed) => Resumes(Old, changed);

    [TestCase("path", ExpectedResult = true)]
    [TestCase("new bug", ExpectedResult = true)]
    [TestCase("option", ExpectedResult = false)]
    [TestCase("plan", ExpectedResult = false)]
    [TestCase("run removed", ExpectedResult = false)]
    [TestCase("bug fixed", ExpectedResult = false)]
    public bool The_finished_runs_must_still_count(string change)
    {
        var larger = Empty with { Settings = Empty.Settings with { Nodes = 5 } };
        var campaign = change switch
        {
            "path" => Old with { Runs = [Finished with { Command = "new/suite scenario first" }] },
            "new bug" => Old with { KnownIssues = [.. Old.KnownIssues, new("A-2", "")] },
            "option" => Old with { Runs = [Finished with { Command = $"{Finished.Command} --accept-known" }] },
            "plan" => Old with { Runs = [Finished with { Plan = larger }] },
            "run removed" => Old with { Runs = Old.Runs.RemoveAt(0) },
            _ => Old with { KnownIssues = [] },
        };

        return Resumes(campaign, "suite,runs,known-issues");
    }

    [Test]
    public void A_campaign_without_a_finished_run_starts_afresh()
    {
        using var store = new TestFolder();
        Interrupt(store.Path, hasRun: false);

        Assert.That(new SuiteUpgrade(Old, []).Adopt(store.Path, Fingerprint("suite,runs")), Is.Null);
    }

    [TestCase("suite version,known issues", false, ExpectedResult = "old")]
    [TestCase("suite version,known issues", true, ExpectedResult = "new")]
    [TestCase("suite version,runs", false, ExpectedResult = "new")]
    public string A_resumed_shard_merges_with_older_ones_that_divide_the_same_runs(string changed, bool acceptsKnown)
    {
        using var store = new TestFolder();
        var folder = Interrupt(store.Path) with { IsResumed = true };

        return new SuiteUpgrade(Old with { AcceptsKnown = acceptsKnown }, [])
            .ChooseShared(folder, Fingerprint(changed))["suite version"];
    }

    private static bool Resumes(Campaign campaign, string changed)
    {
        using var store = new TestFolder();
        Interrupt(store.Path);

        new SuiteUpgrade(campaign, []).Adopt(store.Path, Fingerprint(changed));

        return CampaignFolder.Open(store.Path, Fingerprint(changed), DateTimeOffset.UnixEpoch.AddDays(1)).IsResumed;
    }

    private static CampaignFolder Interrupt(string store, bool hasRun = true)
    {
        var folder = CampaignFolder.Open(store, Fingerprint(""), DateTimeOffset.UnixEpoch);
        var plan = JournalSample.Plan(Old) with { Origin = new(Shard.Whole, Fingerprint("")) };
        var run = new JournalRecord.RunEnded(
            Finished, new(Finished.Id, Seconds: 1, Folder: null, "no port was free"), Verdict: null);
        JournalSample.Write(folder, hasRun ? [plan, run] : [plan]);
        return folder;
    }

    private static Dictionary<string, string> Fingerprint(string changed) =>
        "suite,runs,known-issues,node,suite version,known issues".Split(',').ToDictionary(
            key => key,
            key => changed.Split(',').Contains(key, StringComparer.Ordinal) ? "new" : "old",
            StringComparer.Ordinal);
}
