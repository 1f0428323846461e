using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class SwarmPlanTests
{
    private const int Seeds = 150;

    private static readonly MachineAbilities Able = MachineAbilities.OfProcesses with { PowerObstacle = null, ClockObstacle = null };

    private static readonly NodeSupport Upstream = new(
        new NodeAbilities(ResyncsSidecar: false, PlantsDefects: false) { MissingProtocols = ["sqs"] },
        new NodeProfile { UnimplementedCalls = [AdminCall.Rewrap, AdminCall.Rewrite, AdminCall.Retire] });

    private static readonly List<Plan> Usual = [.. Plans(Planner())];

    [Test]
    [Category("Slow")]
    public void Every_plan_round_trips_through_its_file_and_is_deterministic_for_its_seed()
    {
        foreach (var (plan, again) in Usual.Zip(Plans(Planner())).Take(40))
        {
            var bytes = PlanFile.Bytes(plan);

            Assert.That(PlanFile.Bytes(PlanFile.Parse(bytes, "plan", FaultCatalogue.All)), Is.EqualTo(bytes).And.EqualTo(PlanFile.Bytes(again)));
        }
    }

    [Test]
    public void Each_plan_has_a_subset_and_all_together_have_every_fault_workload_key_operation_and_moment()
    {
        var plans = Usual.ToList();
        var steps = plans.SelectMany(plan => plan.Steps).ToList();
        var all = FaultNames.Parse(FaultNames.Everything, Driver.Process, FaultCatalogue.All)
            .RemoveAll(name => FaultCatalogue.All.Named(name).ObstacleWith(plans[0].Settings) is not null);

        Assert.Multiple(() =>
        {
            Assert.That(plans.Average(plan => plan.Settings.Faults.Length), Is.LessThan(all.Length / 3.0));
            Assert.That(plans.SelectMany(plan => plan.Settings.Faults), Is.SupersetOf(all).And.No.Member("corrupt").And.No.Member("disk-rollback"));
            Assert.That(
                plans.SelectMany(plan => plan.Settings.Workload.Split(',')),
                Is.SupersetOf(WorkloadCatalogue.All.Select(kind => kind.Name).Except(["key-parts"])));
            Assert.That(steps.OfType<RolloutStep>().Select(step => step.Action), Is.SupersetOf(RolloutAction.Afterwards));
            Assert.That(steps.OfType<RolloutStep>().Max(step => step.Key), Is.GreaterThan(8));
            Assert.That(steps.Select(step => step.When.On).OfType<Moment>().Distinct(), Is.EquivalentTo(Enum.GetValues<Moment>()));
        });
    }

    [Test]
    [Category("Slow")]
    public void A_node_with_a_wrong_clock_a_slow_disk_or_a_slow_link_is_sometimes_paused_or_partitioned()
    {
        var pairs = Plans(Planner(), seeds: 3 * Seeds).SelectMany(ListStacked)
            .Select(pair => $"{pair.Below.Name} {pair.Above.Name}");

        Assert.That(
            pairs.Distinct(),
            Is.SupersetOf(new[]
            {
                "clock-jump pause", "clock-jump partition-leader", "slow-disk pause", "slow-link partition-leader",
                "pause partition-leader", "partition-leader pause", "partition-leader reset",
            }));

        static IEnumerable<(Fault Below, Fault Above)> ListStacked(Plan plan) =>
            from below in plan.Steps.OfType<FaultBeginStep>()
            from above in plan.Steps.OfType<FaultBeginStep>()
            where above.When.At is null && above.Fault.Targets.Contains(FaultTarget.SameAs(below.Id))
            select (below.Fault, above.Fault);
    }

    [Test]
    public void Plans_keep_to_what_the_node_and_the_machine_support()
    {
        var machine = Able with { PowerObstacle = "no root" };

        foreach (var plan in Plans(Planner(Upstream, machine)))
        {
            Assert.That(PlanCoverage.FindSkipped(plan, machine, Upstream.Abilities, Upstream.Profile), Is.Empty);
            Assert.That(plan.Settings.Workload, Does.Not.Contain("sqs"));
        }
    }

    [Test]
    public void Plans_leave_out_what_known_issues_avoid()
    {
        Avoidance avoidance = new() { Faults = [new AvoidedFault("snapshot-lag"), new AvoidedFault("kill")], Commands = [AdminCall.Retire] };
        var swarms = new SwarmPlans(FaultNames.Everything, Driver.Process, Able, NodeSupport.Everything, FaultCatalogue.All);

        var plans = Enumerable.Range(0, Seeds).Select(seed => swarms.Generate((ulong)seed, RandomPlans.Defaults with { Avoid = [avoidance] })).ToList();

        Assert.Multiple(() =>
        {
            Assert.That(plans.SelectMany(plan => plan.Settings.Faults), Has.No.Member("snapshot-lag").And.No.Member("kill"));
            Assert.That(plans.SelectMany(plan => plan.Steps).OfType<RolloutStep>().Select(step => step.Action), Has.None.StartsWith("retire"));
        });
    }

    [Test]
    public void Unencrypted_plans_have_faults_and_no_key_operation()
    {
        var swarms = new SwarmPlans(FaultNames.Everything, Driver.Process, Able, NodeSupport.Everything, FaultCatalogue.All);

        var steps = Enumerable.Range(0, 30).SelectMany(seed => swarms.Generate((ulong)seed, RandomPlans.Defaults with { Unencrypted = true }).Steps).ToList();

        Assert.That(steps, Has.Some.InstanceOf<FaultBeginStep>().And.None.InstanceOf<RolloutStep>());
    }

    [Test]
    public void With_keys_in_scope_swarm_and_classic_plans_write_key_parts()
    {
        var (all, given) = (FaultNames.Everything, RandomPlans.Defaults with { KeysInScope = true });

        var swarm = new SwarmPlans(all, Driver.Process, Able, NodeSupport.Everything, FaultCatalogue.All)
            .Generate(1, given);
        var classic = RandomPlans.Generate(1, given, all, Driver.Process, FaultCatalogue.All);

        Assert.That(new[] { swarm.Settings.Workload, classic.Settings.Workload }, Has.All.EndsWith(",key-parts"));
    }

    [Test]
    public void A_plan_with_SQS_queues_has_no_clock_fault()
    {
        var plans = Usual.Where(plan => plan.Settings.Workload.Contains("sqs", StringComparison.Ordinal)).ToList();

        Assert.That(plans, Is.Not.Empty);
        Assert.That(plans.SelectMany(plan => plan.Settings.Faults), Has.None.StartsWith("clock-"));
    }

    [Test]
    [Category("Slow")]
    public void A_plan_can_be_saved_as_a_scenario_file()
    {
        var path = Path.Combine(Path.GetTempPath(), $"swarm-{Guid.NewGuid():N}.json");
        try
        {
            foreach (var plan in Usual.Take(15))
            {
                File.WriteAllText(path, ScenarioExport.Format(plan, "saved"));

                var read = ScenarioFile.Read(path).PlanOf(plan.Seed, Overrides.None);

                Assert.That(PlanFile.Bytes(read with { Settings = read.Settings with { Captures = plan.Settings.Captures } }), Is.EqualTo(PlanFile.Bytes(plan)));
            }
        }
        finally
        {
            File.Delete(path);
        }
    }

    [TestCase(true)]
    [TestCase(false)]
    [Category("Slow")]
    public void A_nightly_queues_more_swarm_plans_and_scenarios_than_fit_its_budget(bool hasScenarios)
    {
        var (planner, budget) = (Planner(), TimeSpan.FromMinutes(15));
        var definition = CampaignCatalogue.NightlyOf(7, planner, budget, new SwarmChoice(7, new Dictionary<Situation, int>()), hasScenarios);

        var (runs, _) = CampaignSchedule.Plan([(planner, definition)], budget, shards: 1);

        var seconds = runs.AggregateBy(run => run.Plan.Settings.Overlap, 0.0, (sum, run) => sum + CampaignTimes.Usual(run.Plan).TotalSeconds).ToDictionary();
        Assert.Multiple(() =>
        {
            Assert.That(runs.Select(run => run.Id), Is.Unique);
            Assert.That(seconds[true], Is.GreaterThan(hasScenarios ? 800 : 1150));
            Assert.That(seconds.GetValueOrDefault(false), hasScenarios ? Is.GreaterThan(900) : Is.Zero);
        });
    }

    [Test]
    public void Every_default_plan_hits_the_leader_and_a_sidecar_and_forces_a_snapshot_after_encryption_is_on([Values] Driver driver)
    {
        foreach (var seed in Enumerable.Range(1, Seeds))
        {
            var plan = RandomPlans.Generate((ulong)seed, RandomPlans.Defaults, FaultNames.Everything, driver, FaultCatalogue.All);

            var late = plan.Steps.SkipWhile(step => step.Id != RolloutAction.EnableRaftEnvelope).OfType<FaultBeginStep>()
                .Where(step => step.When.During != RolloutAction.EnableRaftEnvelope)
                .SelectMany(step => new[] { step.Fault.Name, $"{step.Fault.Name} {step.Fault.Targets[0]}" });
            Assert.That(late, Is.SupersetOf(new[] { "partition-leader leader", "kill leader", "snapshot-lag", "wipe-sidecar" }), $"seed {seed}");
        }
    }

    [TestCase(20, ExpectedResult = 0)]
    [TestCase(60, ExpectedResult = 1)]
    [Category("Slow")]
    public int A_long_nightly_has_one_run_with_a_large_store(int minutes) =>
        CampaignCatalogue.NightlyOf(7, Planner(), TimeSpan.FromMinutes(minutes), new SwarmChoice(7, Reached: null))
            .Parts.SelectMany(Planner().Plan).Count(run => run.Name == "large-store");

    private static IEnumerable<Plan> Plans(CampaignPlanner planner, int seeds = Seeds) =>
        Enumerable.Range(1, seeds).Select(seed => planner.PlanSwarm((ulong)seed).Plan);

    [Test]
    public void A_nightly_skips_and_lists_the_scenarios_that_the_node_does_not_support()
    {
        var (planner, budget) = (Planner(Upstream), TimeSpan.FromMinutes(10));

        var (runs, skipped) =
            CampaignSchedule.Plan([(planner, CampaignCatalogue.NightlyOf(1, planner, budget))], budget, 1);

        Assert.That(skipped.Select(one => one.Run.Name), Is.SupersetOf((string[])["rewrap-kek", "rewrite-and-retire"]));
        Assert.That(runs.Select(run => run.Name), Has.None.EqualTo("rewrap-kek").And.Some.EqualTo("sharded-rollout"));
    }

    private static CampaignPlanner Planner(NodeSupport? support = null, MachineAbilities? machine = null) => new(
        new CampaignSubject(new DriverChoice(Driver.Process, ""), machine ?? Able, Subjects.Name(Driver.Process, null, null, null)) { Support = support },
        FaultCatalogue.All);
}
