using System.Text.RegularExpressions;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ScenarioCommandTests : IDisposable
{
    private readonly RunFolder _run = new(Directory.CreateTempSubdirectory("jepsen-cli-").FullName);

    public void Dispose() => Directory.Delete(_run.Root, recursive: true);

    /// <summary>A run that never began: everything is unclear, and every checker must have an expectation that says so.</summary>
    [Test]
    public async Task Every_checker_of_a_run_belongs_to_an_expectation()
    {
        PlanFile.Write(ScenarioCatalogue.All[0].PlanOf(7, ScenarioSetup.Usual), _run.Plan);
        await File.WriteAllBytesAsync(_run.Kek, new byte[32]);

        var output = (await CommandLineRun.OfAsync("judge", "--verbose", _run.Root)).Output;

        var checkers = Regex.Matches(
            output,
            "(?m)^  (valid|unknown|invalid) +(?<checker>[a-z-]+)",
            RegexOptions.ExplicitCapture,
            TimeSpan.FromSeconds(5))
            .Select(match => match.Groups["checker"].Value)
            .ToList();
        Assert.Multiple(() =>
        {
            Assert.That(output, Does.Contain("Scenario\n  rollout-quiet (").And.Contain("  not tested "));
            Assert.That(checkers, Has.Count.GreaterThan(10).And.SubsetOf(Expectation.Always.SelectMany(expected => expected.Checkers)));
        });
    }

    [TestCase("earthquake is unknown", "earthquake")]
    [TestCase("--repeat 0", "rollout-quiet", "--repeat", "0")]
    [TestCase("--driver carrier-pigeon", "rollout-quiet", "--driver", "carrier-pigeon")]
    [TestCase("--node-binary", "rollout-quiet", "--node-binary", "/no/such/node")]
    public async Task Invalid_scenario_arguments_are_bad_input_and_leave_no_folder(string reason, params string[] args)
    {
        (await CommandLineRun.OfAsync(["scenario", .. args, "--store", _run.Root])).IsBadInput(reason);

        Assert.That(Directory.GetDirectories(_run.Root), Is.Empty);
    }

    [Test]
    public async Task Every_scenario_is_listed_with_its_name_first()
    {
        var run = await CommandLineRun.OfAsync("scenarios");

        Assert.That(run.Output.TrimEnd().Split('\n').Select(line => line.Split(' ')[0]), Is.EqualTo(ScenarioCatalogue.All.Select(scenario => scenario.Name)));
        Assert.That(run.Output.TrimEnd().Split('\n'), Is.All.Match("About [1-9][0-9]* s[.] ?([DH]-[0-9]+ ?)*$"));
    }
}
