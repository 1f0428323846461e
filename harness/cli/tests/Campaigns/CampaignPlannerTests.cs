using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
[Category("Slow")]
internal sealed class CampaignPlannerTests
{
    private static readonly MachineAbilities Able = MachineAbilities.OfProcesses with { PowerObstacle = null, ClockObstacle = null };

    [Test]
    public void The_gate_has_every_scenario_workload_and_fault()
    {
        LocalKeyService.Require(KeyServiceKind.Vault);
        var definition = CampaignCatalogue.GateOf(new CampaignPlanner(Subject(Able), FaultCatalogue.All));

        var runs = Plan(definition, out var impossible);

        Assert.Multiple(() =>
        {
            Assert.That(
                runs.Select(run => run.Name).Concat(impossible.Select(skipped => skipped.Run.Name)),
                Is.SupersetOf(ScenarioCatalogue.Usual.Select(scenario => scenario.Name)).And.No.Member("soak"));
            Assert.That(runs.SelectMany(run => run.Plan.Settings.Workload.Split(',')), Is.SupersetOf(WorkloadCatalogue.All.Select(workload => workload.Name)));
            Assert.That(
                runs.SelectMany(run => run.Plan.Steps).OfType<FaultBeginStep>().Select(step => step.Fault.Name),
                Is.SupersetOf(FaultNames.Parse(FaultNames.Everything, Driver.Process, FaultCatalogue.All)));
        });
    }

    [Test]
    public void A_fault_that_the_gate_deals_to_a_random_plan_need_not_be_witnessed_in_that_plan()
    {
        var definition = CampaignCatalogue.GateOf(new CampaignPlanner(Subject(Able), FaultCatalogue.All));

        var settings = Plan(definition, out _).Where(run => run.Name == CampaignPart.Random).Select(run => run.Plan.Settings).ToList();

        Assert.That(settings, Has.Count.GreaterThan(1));
        Assert.That(settings.Select(each => each is { EveryPhase: true, NamedFaults: [] }), Is.All.True);
    }

    [Test]
    public void Scenarios_that_the_machine_cannot_run_are_skipped_with_the_reason()
    {
        var definition = new CampaignDefinition([new CampaignPart { Scenarios = ["power-loss-each-step", "rollout-quiet"] }]);

        var runs = Plan(definition, out var impossible, Able with { PowerObstacle = "no loop devices" });

        Assert.Multiple(() =>
        {
            Assert.That(runs.Select(run => run.Name), Is.EqualTo(["rollout-quiet"]));
            Assert.That(impossible.Single().Run.Name, Is.EqualTo("power-loss-each-step"));
            Assert.That(
                impossible.Single().Reason,
                Has.Property("Name").EqualTo("power-loss").And.Property("Why").Contains("no loop devices"));
        });
    }

    [Test]
    public void Every_shard_of_a_gate_reports_what_the_machine_cannot_run()
    {
        var planner = new CampaignPlanner(Subject(Able with { PowerObstacle = "not root" }), FaultCatalogue.All);

        var (runs, skipped) = CampaignSchedule.Plan([(planner, CampaignCatalogue.GateOf(planner))], Timeout.InfiniteTimeSpan, 40);
        var gaps = CampaignGap.Of(new Campaign("gate", IsComplete: true, new Shard(40, 40).Of(runs)) { Skipped = skipped }, []);

        Assert.That(gaps.Where(gap => !gap.IsWaived).Select(gap => gap.Item.Name), Does.Contain("power-loss"));
    }

    [Test]
    public void The_gate_names_the_faults_that_it_leaves_to_the_nightly_and_needs_no_waiver()
    {
        var known = new KnownIssueChoice(KnownIssueFile.ReadAll([KnownIssueFile.Shipped])[0], Accepts: true);
        var planner = new CampaignPlanner(Subject(Able) with { Known = known }, FaultCatalogue.All);
        var (gate, _) = CampaignSchedule.Plan([(planner, CampaignCatalogue.GateOf(planner))], TimeSpan.MaxValue, 1);
        var night = CampaignCatalogue.NightlyOf(1, planner, TimeSpan.FromMinutes(1)).Parts.SelectMany(planner.Plan)
            .Concat(planner.PlanFixedBugs([], isNightly: true));

        var left = CampaignPreflight.ListNightlyFaults(gate);
        var gaps = CampaignGap.Of(new Campaign("gate", IsComplete: true, gate) { Unsupported = [.. left] }, []);

        Assert.That(
            gaps.Select(gap => (gap.Item.Name, gap.IsWaived)),
            Is.EqualTo([("snapshot-restore", true), ("split-range", true)]));
        Assert.That(CampaignPreflight.ListNightlyFaults([.. night]), Is.Empty);
    }

    [TestCase("os.Rename", true)]
    [TestCase("os.Link", false)]
    public void A_fixed_bug_is_aimed_only_at_a_statement_that_the_build_has(string call, bool isPlanned)
    {
        var table = new PointTable(
            $"store/lsm_store.go\tpebbleStore.swapInTempDBWithMetadata\t{call}\tdisk\t1.1,1.9\t0\n");
        var subject = Subject(Able) with
        {
            Known = new(KnownIssueFile.ReadAll([KnownIssueFile.Shipped])[0], Accepts: true),
            Support = NodeSupport.Everything with
            {
                Abilities = NodeSupport.Everything.Abilities with { Points = table },
            },
        };

        var runs = new CampaignPlanner(subject, FaultCatalogue.All).PlanFixedBugs([], isNightly: false);

        Assert.That(runs.Any(run => run.Name == "u-87"), Is.EqualTo(isPlanned));
    }

    [Test]
    public void A_build_without_the_listed_bugs_avoids_nothing_and_its_shards_fit_those_of_a_build_with_them()
    {
        var listed = new KnownIssueChoice(KnownIssueFile.ShippedIssues, Accepts: true);
        var absent = listed.Issues.Select(issue => KeyValuePair.Create(issue.Id, Standing.NotShown));
        var (definition, all) = PlanWith(listed);
        var (_, runs) = PlanWith(listed with { Confirmations = new(Confirmations.None.Standings.AddRange(absent)) });

        var shares = CampaignSchedule.ShareOf(new(1, 2), all, all, definition)
            .AddRange(CampaignSchedule.ShareOf(new(2, 2), runs, all, definition));

        Assert.That(runs.SelectMany(run => run.Plan.Settings.Avoid), Is.Empty);
        Assert.That(runs.Select(run => run.Name), Does.Contain("follower-misses-rotation"));
        Assert.That(shares.Select(run => run.Id), Is.Unique.And.SupersetOf(all.Select(run => run.Id)));

        static (CampaignDefinition, ImmutableArray<CampaignRun>) PlanWith(KnownIssueChoice known)
        {
            var planner = new CampaignPlanner(Subject(Able) with { Known = known }, FaultCatalogue.All);
            var change = CampaignCatalogue.PullRequestOf(planner);
            return (change, CampaignSchedule.Plan([(planner, change)], TimeSpan.MaxValue, 1).Runs);
        }
    }

    [Test]
    public void A_gate_without_encryption_has_no_rollout_step()
    {
        var setup = SetupSample.Of("--no-encryption");
        var planner = new CampaignPlanner(Subject(Able) with { Setup = setup }, FaultCatalogue.All);

        var runs = CampaignCatalogue.GateOf(planner).Parts.SelectMany(planner.Plan).ToList();

        Assert.That(runs.Select(run => run.Name), Does.Contain("stale-leader").And.Not.Contain("wiped-sidecar"));
        Assert.That(runs.SelectMany(run => run.Plan.Steps).OfType<RolloutStep>(), Is.Empty);
    }

    [Test]
    public void A_known_issue_is_reproduced_once_and_avoided_in_every_other_run()
    {
        var issue = new KnownIssue("U-04", "link") { Scenario = "compaction-then-restart", Avoid = new Avoidance { Commands = ["SCAN"] } };
        var planner = new CampaignPlanner(Subject(Able) with { Known = new KnownIssueChoice([issue], Accepts: true) }, FaultCatalogue.All);
        CampaignPart[] named = [new() { Scenarios = ["compaction-then-restart", "stale-leader", CampaignPart.Random], Seeds = [1, 2] }];
        CampaignPart[] unnamed = [new() { Scenarios = ["stale-leader"] }];

        foreach (var parts in (CampaignPart[][])[named, unnamed])
        {
            var (runs, _) = CampaignSchedule.Plan([(planner, new CampaignDefinition([.. parts]))], Timeout.InfiniteTimeSpan, 1);

            Assert.That(
                runs.Where(run => run.Plan.Settings.Avoid.IsEmpty).Select(run => run.Name),
                Is.EqualTo(["compaction-then-restart"]));
            Assert.That(runs.Count(run => run.Plan.Settings.Avoid is [{ Issue: "U-04" }]), Is.EqualTo(parts == named ? 4 : 1));
        }
    }

    [Test]
    public void Known_issues_add_no_runs_to_the_pull_request_campaign()
    {
        var issue = new KnownIssue("U-12", "link") { Scenario = "wiped-sidecar", Avoid = new Avoidance { Commands = ["SCAN"] } };
        var planner = new CampaignPlanner(Subject(Able) with { Known = new KnownIssueChoice([issue], Accepts: true) }, FaultCatalogue.All);
        var budget = CampaignCatalogue.PullRequestBudget;

        var (runs, skipped) = CampaignSchedule.Plan([(planner, CampaignCatalogue.PullRequestOf(planner))], budget, 1);

        Assert.That(runs, Has.Length.EqualTo(15));
        Assert.That(
            runs.SelectMany(run => run.Plan.Settings.Workload.Split(',')),
            Is.SupersetOf((string[])["registers", "dynamodb", "s3", "sqs"]));
        Assert.That(runs.Select(run => run.Name), Does.Contain(CampaignPart.Random).And.Not.Contain("wiped-sidecar"));
        Assert.That(skipped, Is.Empty);
        Assert.That(runs.Sum(run => CampaignTimes.Usual(run.Plan).TotalSeconds), Is.LessThan(budget.TotalSeconds * 0.8));
    }

    [TestCase("internal/encryption/applier.go Apply", ExpectedResult = "rogue-client dense-aws random")]
    [TestCase("adapter/redis.go Serve", ExpectedResult = "dense-aws random")]
    public string A_pull_request_needs_the_scenarios_of_fixed_bugs_of_encryption(string source)
    {
        var bug = new KnownIssue("KV-1", "link") { Scenario = "rogue-client", FixedIn = "abc", Source = [source] };
        var known = new KnownIssueChoice([bug], Accepts: true);
        var planner = new CampaignPlanner(Subject(Able) with { Known = known }, FaultCatalogue.All);

        var (runs, _) = CampaignSchedule.Plan([(planner, CampaignCatalogue.PullRequestOf(planner))], TimeSpan.Zero, 1);

        return string.Join(' ', runs.Where(run => !run.IsSpare).Select(run => run.Name));
    }

    [Test]
    public void A_pull_request_does_not_wait_for_a_node_that_a_known_issue_keeps_down()
    {
        var known = new KnownIssueChoice([new("U-11", "link") { Scenario = "follower-misses-rotation" }], Accepts: true);
        var planner = new CampaignPlanner(Subject(Able) with { Known = known }, FaultCatalogue.All);

        var names = CampaignCatalogue.PullRequestOf(planner).Parts.SelectMany(part => part.Scenarios);

        Assert.That(names, Does.Contain("compaction-then-restart").And.Not.Contain("follower-misses-rotation"));
    }

    [Test]
    public void A_scenario_file_is_found_beside_its_campaign_and_keeps_its_seed_unless_seeds_are_given()
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-cli-");
        var campaign = Path.Combine(folder.FullName, "mine.json");
        File.WriteAllText(Path.Combine(folder.FullName, "bug 7.json"), """{"version": 1, "seed": 42, "steps": [{"rollout-to": "bootstrap"}]}""");
        File.WriteAllText(campaign, """{"parts": [{"scenarios": ["bug 7.json"]}, {"scenarios": ["bug 7.json"], "seeds": [1]}]}""");

        var runs = Plan(CampaignFile.Read(campaign), out _);

        folder.Delete(recursive: true);
        Assert.That(runs.Select(run => run.Id), Is.EqualTo(["bug-7 registers process seed 42", "bug-7 registers process seed 1"]));
    }

    [Test]
    public void A_scenario_file_keeps_a_name_that_a_built_in_scenario_took_later(
        [Values("leaks", "soak", "dense-redis")] string name)
    {
        var folder = Directory.CreateTempSubdirectory("jepsen-cli-");
        var campaign = Path.Combine(folder.FullName, "mine.json");
        File.WriteAllText(
            Path.Combine(folder.FullName, $"{name}.json"),
            """{"version": 1, "seed": 42, "steps": [{"rollout-to": "bootstrap"}]}""");
        File.WriteAllText(campaign, $$"""{"parts": [{"scenarios": ["all"]}, {"scenarios": ["{{name}}.json"]}]}""");

        var runs = Plan(CampaignFile.Read(campaign), out _);

        folder.Delete(recursive: true);
        Assert.That(runs.Single(run => run.Name == name).Plan.Seed, Is.EqualTo(42));
    }

    [Test]
    public void Nightly_campaigns_have_distinct_plans_that_fill_the_budget()
    {
        var planner = new CampaignPlanner(Subject(Able), FaultCatalogue.All);

        var first = CampaignCatalogue.NightlyOf(20261217000, planner, TimeSpan.FromHours(4)).Parts.SelectMany(planner.Plan).ToList();
        var second = CampaignCatalogue.NightlyOf(20261218000, planner, TimeSpan.FromHours(4)).Parts.SelectMany(planner.Plan).ToList();

        Assert.Multiple(() =>
        {
            Assert.That(first.Select(run => run.Id), Is.Unique);
            Assert.That(first.Select(run => run.Id).Intersect(second.Select(run => run.Id)), Is.Empty);
            Assert.That(first.Sum(run => CampaignTimes.Usual(run.Plan).TotalHours), Is.GreaterThan(4));
        });
    }

    [Test]
    public void The_shards_of_a_short_night_queue_every_scenario_and_each_has_random_plans_too()
    {
        var planner = new CampaignPlanner(Subject(Able), FaultCatalogue.All);
        var (budget, machines) = (TimeSpan.FromMinutes(10), 4);
        var night = CampaignCatalogue.NightlyOf(20261221000, planner, budget * machines);

        var (runs, skipped) = CampaignSchedule.Plan([(planner, night)], budget, machines);
        var shards = Enumerable.Range(1, machines)
            .Select(number => CampaignSchedule.ShareOf(new Shard(number, machines), runs, night)).ToList();

        Assert.That(runs.Concat(skipped.Select(run => run.Run)).Select(run => run.Name), Is.SupersetOf(planner.Scenarios));
        Assert.That(shards.SelectMany(shard => shard).Select(run => run.Id), Is.EquivalentTo(runs.Select(run => run.Id)));
        Assert.That(shards.Select(shard => shard.CountBy(run => run.Plan.Scenario is null).Count()), Is.All.EqualTo(2));
    }

    private static ImmutableArray<CampaignRun> Plan(
        CampaignDefinition definition,
        out List<SkippedRun> impossible,
        MachineAbilities? machine = null)
    {
        var planner = new CampaignPlanner(Subject(machine ?? Able), FaultCatalogue.All);
        ImmutableArray<CampaignRun> runs = [.. definition.Parts.SelectMany(planner.Plan)];
        impossible = [.. definition.Parts.SelectMany(planner.Skipped)];
        return runs;
    }

    private static CampaignSubject Subject(MachineAbilities machine) =>
        new(
            new DriverChoice(Driver.Process, "as asked for"),
            machine,
            Subjects.Name(Driver.Process, binary: null, image: null, commit: null));
}
