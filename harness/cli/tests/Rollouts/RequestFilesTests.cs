using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Rollouts;

[TestFixture]
internal sealed class RequestFilesTests
{
    private const string Table = "protocol redis\nsection mine\nrace INCR ${key}";

    [TestCase("dense-redis", true)]
    [TestCase("dense-aws", false)]
    [TestCase("rollout-quiet", false)]
    public void A_plan_carries_the_races_that_it_sends_and_others_get_a_warning(string scenario, bool sends)
    {
        var files = new RequestFiles([("ci/mine.txt", Table)]);
        var plan = ScenarioCatalogue.All.Single(one => one.Name == scenario).PlanOf(1, ScenarioSetup.Usual);
        using var output = new StringWriter();

        files.CheckUsedBy(plan, output);
        var stored = PlanFile.Parse(PlanFile.Bytes(files.AddTo(plan)), "plan", FaultCatalogue.All).Settings;

        Assert.That(stored.Races.SingleOrDefault(), Is.EqualTo(sends ? new RaceFile("mine.txt", Table) : null));
        Assert.That(files.ListArguments(plan).SingleOrDefault(), Is.EqualTo(sends ? "--requests=ci/mine.txt" : null));
        Assert.That($"{output}".Contains("--workload redis-model", StringComparison.Ordinal), Is.EqualTo(!sends));
    }

    [TestCase("rollout --dense --workload redis-model", "race PFADD ${key} a", "mine.txt:4: ")]
    [TestCase("scenario dense-redis", "rcae GET ${key}", "mine.txt:4: ")]
    [TestCase("campaign gate", "race GET", "mine.txt:4: ")]
    [TestCase("rollout --workload redis-model", "", "--dense")]
    [TestCase("scenario dense-aws", "", "--workload redis-model")]
    [TestCase("campaign soak", "", "--dense")]
    public async Task A_race_that_cannot_be_sent_is_refused_before_any_run(string command, string row, string reason)
    {
        using var folder = new TestFolder();
        var (file, store) = (folder.At("mine.txt"), folder.At("store"));
        await File.WriteAllTextAsync(file, $"{Table}\n{row}");

        var run = await CommandLineRun.OfAsync(
            [.. command.Split(' '), "--driver=process", "--requests", file, "--store", store]);

        run.IsBadInput(reason);
        Assert.That(store, Does.Not.Exist);
    }
}
