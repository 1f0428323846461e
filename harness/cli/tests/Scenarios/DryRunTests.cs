namespace Elastickv.Jepsen.Cli.Tests.Scenarios;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class DryRunTests : IDisposable
{
    private const string Heal = """{"heal": "down"}""";
    private const string Rotate = """{"rollout": "rotate-storage"}""";

    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase($"{Rotate}, {Heal}", true)]
    [TestCase($"{Heal}, {Rotate}", false)]
    public async Task A_dry_run_names_the_known_issue_that_removes_a_fault(string steps, bool isRemoved)
    {
        var store = Path.Combine(_folder, "store");

        var run = await CommandLineRun.OfAsync(
            "scenario", Write(steps), "--dry-run", "--driver", "process", "--known-issues", "elastickv", "--store", store);

        Assert.That((run.Code, Directory.Exists(store)), Is.EqualTo((0, false)), run.Error);
        Assert.That(run.Output.Contains("U-06", StringComparison.Ordinal), Is.EqualTo(isRemoved), run.Output);
    }

    [TestCase("scenarios --export")]
    [TestCase("rollout --driver process --plan")]
    public async Task A_scenario_is_not_taken_for_a_damaged_plan(string command) =>
        (await CommandLineRun.OfAsync([.. command.Split(' '), Write(Heal)])).IsBadInput("this is a scenario");

    private string Write(string steps)
    {
        var path = Path.Combine(_folder, "mine.json");
        File.WriteAllText(path, $$"""
            {"version": 1, "steps": [
              {"rollout-to": "enable-storage-envelope"},
              {"fault": "kill", "targets": ["follower-1"], "id": "down"}, {{steps}}]}
            """);
        return path;
    }
}
