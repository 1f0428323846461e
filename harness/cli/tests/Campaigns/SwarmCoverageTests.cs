using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class SwarmCoverageTests
{
    private static readonly MachineAbilities Able =
        MachineAbilities.OfProcesses with { PowerObstacle = null, ClockObstacle = null };

    private static readonly NodeSupport Support = NodeSupport.Everything with
    {
        Abilities = NodeSupport.Everything.Abilities with { SnapshotTool = new SnapshotTool("tool", "run") },
        KeyServices = [KeyServiceKind.Vault],
    };

    /// <summary>Half an hour has time for about so many swarm plans beside its scenarios.</summary>
    [Test]
    [Category("Nightly")]
    public void Two_dozen_guided_plans_have_every_workload_fault_and_kind_of_cluster([Values(1ul, 2ul)] ulong night)
    {
        var node = Subjects.Name(Driver.Process, null, null, null) with { Previous = "/bin/false" };
        var subject = new CampaignSubject(new DriverChoice(Driver.Process, ""), Able, node) { Support = Support };
        var time = TimeSpan.FromMinutes(20);

        var settings = new SwarmChoice(night, new Dictionary<Situation, int>())
            .Choose(new CampaignPlanner(subject, FaultCatalogue.All), time, time)
            .Take(24).Select(run => run.Plan.Settings).ToList();

        Assert.Multiple(() =>
        {
            Assert.That(
                FaultCatalogue.All.Where(fault => fault.ObstacleOn(Able) is null).Select(fault => fault.Name)
                    .Except(settings.SelectMany(one => one.Faults)),
                Is.SubsetOf(FaultCatalogue.All
                    .Where(fault => fault.OnlyByName && !fault.Has(FaultTraits.SwarmOnly))
                    .Select(fault => fault.Name)));
            Assert.That(
                WorkloadCatalogue.All.Select(kind => kind.Name)
                    .Except(settings.SelectMany(one => one.Workload.Split(','))),
                Is.EqualTo(["key-parts"]));
            Assert.That(
                settings.SelectMany(one => one.Faults),
                Is.SupersetOf(["new-kek", "make-leader", "upgrade-node", "rollback-node", "slow-rewrite"]),
                "a plan's settings can ask for faults that are never drawn");
            Assert.That(settings.Select(one => one.Nodes), Has.Member(5));
            Assert.That(settings.SelectMany(one => one.NodeEnv.Values), Has.Member("nosync"));
            Assert.That(settings.Max(one => one.ValueSize), Is.GreaterThan(30_000));
        });
    }

    [Test]
    public void Swarm_plans_respect_user_settings_and_workarounds()
    {
        var swarms = new SwarmPlans(FaultNames.Everything, Driver.Process, Able, Support, FaultCatalogue.All);
        var given = RandomPlans.Defaults with
        {
            KeepsOneGroup = true,
            NodeEnv = RandomPlans.Defaults.NodeEnv.Add("ELASTICKV_FSM_SYNC_MODE", "sync"),
            Avoid = [new Avoidance { Workarounds = Workaround.All }],
        };

        foreach (var settings in Enumerable.Range(0, 60).Select(seed => swarms.Generate((ulong)seed, given).Settings))
        {
            Assert.That((settings.GroupCount, settings.NodeEnv.Values.Single()), Is.EqualTo((1, "sync")));
            Assert.That(settings.Faults, Has.No.Member("rotate-on-startup"));
        }
    }

    [Test]
    public void Compression_is_asked_for_only_where_the_node_has_the_flag([Values] bool hasFlag)
    {
        var node = Support with { Profile = new NodeProfile { Flags = hasFlag ? ["encryption-compress"] : [] } };
        var swarms = new SwarmPlans(FaultNames.Everything, Driver.Process, Able, node, FaultCatalogue.All);

        var arguments = Enumerable.Range(10_000, 40)
            .SelectMany(seed => swarms.Generate((ulong)seed, RandomPlans.Defaults).Settings.NodeArgs);

        Assert.That(arguments.Any(), Is.EqualTo(hasFlag));
    }

    [Test]
    [Category("Slow")]
    public void Faults_that_are_drawn_last_leave_the_plans_of_small_seeds_alone([Range(1, 8)] int seed)
    {
        var released = FaultCatalogue.All.RemoveAll(fault => fault.Has(FaultTraits.DrawnLast));

        var plans = new[] { released, FaultCatalogue.All }
            .Select(faults => new SwarmPlans(FaultNames.Everything, Driver.Process, Able, Support, faults))
            .Select(swarms => PlanFile.Bytes(swarms.Generate((ulong)seed, RandomPlans.Defaults))).ToList();

        Assert.That(plans[1], Is.EqualTo(plans[0]));
    }

    [Test]
    public void A_slow_rewrite_meets_a_rotation_and_is_then_finished()
    {
        var swarms = new SwarmPlans(FaultNames.Everything, Driver.Process, Able, Support, FaultCatalogue.All);

        var following = (
            from seed in Enumerable.Range(0, 60)
            let steps = swarms.Generate((ulong)seed, RandomPlans.Defaults).Steps
            from step in steps.Index()
            where step.Item is FaultBeginStep { Fault.Name: "slow-rewrite" }
            select string.Join(' ', steps.Skip(step.Index).OfType<RolloutStep>().Take(2).Select(next => next.Action)))
            .ToList();

        Assert.That(following, Is.Not.Empty.And.All.EqualTo("rotate-storage rewrite-values"));
    }

    [TestCase("kill-catching-up")]
    [TestCase("kill-in-commit")]
    [TestCase("overtake-snapshot")]
    [TestCase("break-snapshot")]
    [TestCase("pause-in-commit")]
    [TestCase("slow-group")]
    [TestCase("lose-replies")]
    [TestCase("uncommitted-tail")]
    [TestCase("miss-membership")]
    [TestCase("snapshot-restore")]
    [TestCase("key-service-outage")]
    public void A_named_fault_gets_a_cluster_that_suits_it(string name)
    {
        var swarms = new SwarmPlans(name, Driver.Process, Able, Support, FaultCatalogue.All);

        foreach (var plan in Enumerable.Range(0, 10).Select(seed => swarms.Generate((ulong)seed, RandomPlans.Defaults)))
        {
            Assert.That(plan.Settings.Faults, Has.Member(name));
            Assert.That(FaultCatalogue.All.Named(name).IsUsualWith(plan.Settings));
        }
    }
}
