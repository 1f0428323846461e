using System.CommandLine;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Cli.Commands.Options;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
[Category("Slow")]
internal sealed class PrintedCommandTests
{
    private static readonly MachineAbilities Able =
        MachineAbilities.OfProcesses with { PowerObstacle = null, ClockObstacle = null };

    [TestCase("--groups 1")]
    [TestCase("--known-issues elastickv --accept-known --node-binary /bin/true --upgrade-from /bin/false")]
    [TestCase("--node-arg=--seed --node-arg \"a b's\" --node-env PATH --defect stale-read --no-encryption")]
    [TestCase("--node-env 'ELASTICKV_PROFILE=x=$y'")]
    [TestCase("--groups 2 --kek-service gcp --keys-in-scope")]
    public async Task Every_command_of_the_gate_and_of_a_pull_request_gives_its_plan_byte_for_byte(string options)
    {
        var planner = new CampaignPlanner(await ReadSubjectAsync(options), FaultCatalogue.All);
        var runs = CampaignCatalogue.GateOf(planner).Parts.Concat(CampaignCatalogue.PullRequestOf(planner).Parts)
            .SelectMany(planner.Plan).DistinctBy(run => run.Command).ToList();

        Assert.That(runs, Has.Count.GreaterThan(15));

        // The commands of scenarios differ only in their names and seeds.
        var stride = Thoroughness.Of(1, quick: 6);
        foreach (var run in runs.Where((run, at) => run.Plan.Scenario is null || at % stride == 0))
        {
            var plan = await ReadPlanAsync(await Checkout.SplitAsync(run.Command));

            Assert.That(PlanFile.Bytes(plan).SequenceEqual(PlanFile.Bytes(run.Plan)), run.Command);
        }
    }

    [Test]
    public async Task A_swarm_plan_keeps_a_given_value_even_if_it_is_the_default()
    {
        var plan = await ReadPlanAsync(
            [Executable.Name, "rollout", "--driver=process", "--generator=swarm", "--seed=1", "--rate=300"]);

        Assert.That(plan.Settings.Rate, Is.EqualTo(300));
        Assert.That(plan.Settings.Workload, Is.Not.EqualTo(RandomPlans.Defaults.Workload));
    }

    private static async Task<CampaignSubject> ReadSubjectAsync(string options)
    {
        var (subject, setup, known) = (new SubjectOptions(), new NodeSetupOptions(), new KnownIssueOptions());
        var arguments = await Checkout.SplitAsync($"--driver process {options}");
        var parsed = Parse(new Command("campaign"), [.. subject.All, .. setup.All, .. known.All], arguments);
        var named = await subject.ReadAsync(parsed, recorded: null, CancellationToken.None);
        return named.Single() with { Machine = Able, Setup = setup.Read(parsed), Known = known.Read(parsed) };
    }

    private static async Task<Plan> ReadPlanAsync(string[] line)
    {
        Assert.That(line[0], Is.EqualTo(Executable.Name));
        var command = new Command(line[1]);
        if (command.Name == "rollout")
        {
            var rollout = new RolloutOptions(FaultCatalogue.All) { Abilities = (Able, NodeSupport.Everything) };
            return (await rollout.ReadAsync(Parse(command, rollout.All, line[2..]), CancellationToken.None)).Plan;
        }

        var scenario = new ScenarioOptions();
        command.Add(scenario.Argument);
        var requests = await scenario.ReadAsync(
            Parse(command, scenario.All, line[2..]), CancellationToken.None, isDryRun: true);
        return requests.Single().Plan;
    }

    private static ParseResult Parse(Command command, IEnumerable<Option> options, string[] arguments)
    {
        foreach (var option in options)
            command.Add(option);
        var parsed = command.Parse(arguments);
        Assert.That(parsed.Errors, Is.Empty, string.Join(' ', arguments));
        return parsed;
    }
}
