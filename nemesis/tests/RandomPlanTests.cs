using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Faults;
using FsCheck;
using FsCheck.Fluent;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>What the plans of a seed have in common, with as many kinds of faults as fit into a minute.</summary>
internal sealed class RandomPlanTests
{
    private static readonly PlanSettings Settings = PlanSample.Settings with
    {
        Faults =
        [
            "kill", "restart", "pause", "partition-halves", "partition-leader", "partition-one-way", "wipe-sidecar", "rollback-sidecar", "slow-link", "reset", "transfer-leader",
        ],
    };

    [Test]
    public void Every_requested_fault_and_every_rollout_step_is_in_every_plan() => ForAnySeed(plan =>
    {
        var kinds = plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).Distinct();
        var actions = plan.Steps.OfType<RolloutStep>().Select(step => step.Action);
        return kinds.Order().SequenceEqual(Settings.Faults.Order()) && actions.SequenceEqual(RolloutAction.InOrder);
    });

    [Test]
    public void Every_rollout_call_coincides_with_a_fault_within_milliseconds() => ForAnySeed(plan =>
        plan.Steps.OfType<RolloutStep>().All(rollout =>
            plan.Steps.OfType<FaultBeginStep>().Any(fault =>
                (rollout.When.During == fault.Id && rollout.When.Delay <= TimeSpan.FromMilliseconds(30))
                || (fault.When.During == rollout.Id && fault.When.Delay <= TimeSpan.FromMilliseconds(30)))));

    /// <summary>A wipe, a roll-back, a node restarted twice, a node that leads twice and so two new leaders: what a step has spoilt shows only behind it.</summary>
    [Test]
    public void Every_step_from_bootstrap_on_is_followed_by_its_required_faults()
    {
        for (ulong seed = 1; seed <= 200; seed++)
        {
            var behind = ByStep(GenerateUsual(seed, 120));
            Assert.Multiple(() =>
            {
                foreach (var step in RolloutAction.InOrder[1..])
                {
                    string[] belongs = step == RolloutAction.Bootstrap ? ["wipe-sidecar", "crash-loop", "transfer-back"] : ["wipe-sidecar", "rollback-sidecar", "crash-loop", "transfer-back"];
                    Assert.That(behind[step], Is.SupersetOf(belongs), $"seed {seed}, behind {step}");
                }
            });
        }
    }

    [Test]
    [Category("Slow")]
    public void A_short_plan_still_has_the_required_faults_in_each_phase()
    {
        for (ulong seed = 1; seed <= 200; seed++)
        {
            var behind = ByStep(GenerateUsual(seed, 70));
            foreach (var step in new[] { RolloutAction.Bootstrap, RolloutAction.RotateStorage, RolloutAction.RotateRaft })
                Assert.That(behind[step], Is.SupersetOf(new[] { "wipe-sidecar", "crash-loop", "transfer-back" }), $"seed {seed}, behind {step}");
            Assert.That(behind[RolloutAction.RotateStorage].Intersect(behind[RolloutAction.RotateRaft]), Does.Contain("rollback-sidecar"), $"seed {seed}");
        }
    }

    [Test]
    public void Every_plan_that_the_suite_chooses_faults_for_has_a_node_that_needs_a_snapshot()
    {
        for (ulong seed = 1; seed <= 200; seed++)
            Assert.That(GenerateUsual(seed, 70).Steps.OfType<FaultBeginStep>().Select(step => step.Fault), Has.Some.InstanceOf<SnapshotLag>(), $"seed {seed}");
    }

    [Test]
    [Category("Slow")]
    public void A_plan_fits_into_its_time_limit_when_every_step_takes_no_time() => ForAnySeed(plan =>
        PlanTimes.Of(plan).Values.Max() <= plan.Settings.TimeLimit);

    [Test]
    public void Only_faults_of_one_episode_overlap_and_they_target_the_same_nodes() => ForAnySeed(plan =>
    {
        var times = PlanTimes.Of(plan);
        var faults = plan.Steps.OfType<FaultBeginStep>().ToList();
        return faults.All(one => faults.TakeWhile(other => other != one).All(earlier =>
            times[$"{earlier.Id}-end"] <= times[one.Id] || one.Fault.Targets.SequenceEqual([FaultTarget.SameAs(earlier.Id)])));
    });

    [Test]
    public void No_sidecar_is_wiped_before_bootstrap_nor_rolled_back_before_there_are_two() => ForAnySeed(plan =>
    {
        var times = PlanTimes.Of(plan);
        return plan.Steps.OfType<FaultBeginStep>().All(step => step.Fault switch
        {
            WipeSidecar => times[step.Id] > times[RolloutAction.Bootstrap],
            RollbackSidecar => times[step.Id] > times[RolloutAction.EnableStorageEnvelope],
            _ => true,
        });
    });

    [TestCase("upgrade")]
    [TestCase("incapable-member")]
    public void Faults_that_need_a_cluster_without_keys_end_before_the_bootstrap(string kind)
    {
        for (ulong seed = 1; seed <= 50; seed++)
        {
            var plan = Generate(seed, Settings with { Faults = ["kill", kind] });
            var times = PlanTimes.Of(plan);
            var ends = plan.Steps.OfType<FaultBeginStep>().Where(step => step.Fault.Name == kind).Select(step => times[$"{step.Id}-end"]).ToList();
            Assert.That(ends, Is.Not.Empty.And.All.LessThan(times[RolloutAction.Bootstrap]), $"seed {seed}");
        }
    }

    [Test]
    public void The_leader_is_paused_through_an_election_and_resumes_partitioned_at_least_once() => ForAnySeed(plan =>
        plan.Steps.OfType<FaultBeginStep>().Any(step =>
            step.Fault is PartitionLeader && FaultTarget.SameAsFault(step.Fault.Targets[0]) is not null), leastSeconds: 55);

    /// <summary>Seed 29 draws such long episodes that they do not fit into 60 s.</summary>
    [TestCase(29u)]
    public void The_leader_pause_keeps_its_length_when_other_faults_are_shortened(uint seed)
    {
        var plan = Generate(seed, Settings);
        var times = PlanTimes.Of(plan);
        var pause = plan.Steps.OfType<FaultBeginStep>().First(step => step.Fault is Pause);

        Assert.That(times[$"{pause.Id}-end"] - times[pause.Id], Is.GreaterThan(TimeSpan.FromSeconds(4.5)));
    }

    [Test]
    public void Every_seed_gives_captures_of_stopped_nodes_before_they_come_back()
    {
        for (ulong seed = 0; seed < 200; seed++)
        {
            var plan = Generate(seed, Settings with { TimeLimit = TimeSpan.FromSeconds(70) });
            Assert.That(() => PlanValidator.Validate(plan, "plan"), Throws.Nothing);
            var times = PlanTimes.Of(plan);
            var captures = plan.Steps.OfType<CaptureStep>().ToList();
            Assert.That(captures, Has.Count.InRange(5, 6), $"seed {seed}");
            foreach (var capture in captures)
            {
                var fault = plan.Steps.OfType<FaultBeginStep>().Single(step => step.Id == capture.Fault);
                Assert.That(fault.Fault, Has.Property(nameof(Fault.StopsNodes)).True.And.Property(nameof(Fault.ForgesFiles)).False);
                Assert.That(capture.When.After, Is.EqualTo(new[] { fault.Id }));
                Assert.That(times[capture.Id], Is.InRange(times[fault.Id], times[$"{fault.Id}-end"]));
            }
        }
    }

    [Test]
    public void Every_phase_from_bootstrap_on_in_which_a_node_stops_has_a_capture() => ForAnySeed(plan =>
    {
        var phases = new Dictionary<string, int>();
        foreach (var step in plan.Steps)
            phases[step.Id] = plan.Steps.TakeWhile(other => other != step).OfType<RolloutStep>().Count(action => action.Id != step.When.During);
        var stopping = plan.Steps.OfType<FaultBeginStep>().Where(step => step.Fault is { StopsNodes: true, ForgesFiles: false }).Select(step => phases[step.Id]).Where(phase => phase >= 2);
        return stopping.All(phase => plan.Steps.OfType<CaptureStep>().Any(capture => phases[capture.Fault] == phase));
    });

    [Test]
    [Category("Slow")]
    public void Captures_change_nothing_else_of_a_plan() => ForAnySeed(plan =>
    {
        var without = Generate(plan.Seed, plan.Settings with { Captures = 0 });
        return PlanText.Of(without) == PlanText.Of(plan with { Settings = without.Settings, Steps = [.. plan.Steps.Where(step => step is not CaptureStep)] });
    });

    [TestCase(0)]
    [TestCase(2)]
    [TestCase(50)]
    public void No_more_disks_are_captured_than_were_asked_for(int most)
    {
        var plan = Generate(3, Settings with { Captures = most });
        var stops = plan.Steps.OfType<FaultBeginStep>().Count(step => step.Fault is { StopsNodes: true, ForgesFiles: false });

        Assert.That(plan.Steps.OfType<CaptureStep>().Count(), Is.EqualTo(Math.Min(most, stops)));
    }

    [Test]
    public void A_plan_that_wipes_nodes_keeps_its_captures() =>
        Assert.That(
            Generate(3, Settings with { Faults = ["kill", "replace-member"], Captures = 6 }).Steps
                .OfType<CaptureStep>()
                .Count(),
            Is.EqualTo(6));

    [Test]
    public void The_same_seed_gives_the_same_plan_and_another_seed_another()
    {
        var plans = new ulong[] { 1, 1, 2 }.Select(seed => PlanText.Of(Generate(seed, Settings))).ToList();

        Assert.Multiple(() =>
        {
            Assert.That(plans[1], Is.EqualTo(plans[0]));
            Assert.That(plans[2], Is.Not.EqualTo(plans[0]));
        });
    }

    [Test]
    public void Without_faults_the_rollout_is_spread_over_the_time_limit()
    {
        var plan = Generate(1, Settings with { Faults = [] });

        var times = PlanTimes.Of(plan);
        Assert.Multiple(() =>
        {
            Assert.That(plan.Steps, Is.All.InstanceOf<RolloutStep>());
            Assert.That(plan.Steps, Has.Length.EqualTo(6));
            Assert.That(times[RolloutAction.RotateRaft], Is.GreaterThan(TimeSpan.FromSeconds(30)));
        });
    }

    [TestCase("wipe-sidecar")]
    [TestCase("rollback-sidecar")]
    [TestCase("pause")]
    [TestCase("reset")]
    public void A_single_kind_of_fault_makes_a_plan(string kind)
    {
        var plan = Generate(3, Settings with { Faults = [kind] });

        Assert.Multiple(() =>
        {
            Assert.That(plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name), Is.All.EqualTo(kind));
            Assert.That(plan.Steps.OfType<FaultBeginStep>().Count(), Is.GreaterThan(1));
        });
    }

    [Test]
    public void One_node_is_enough_for_a_plan() =>
        Assert.That(() => Generate(3, Settings with { Nodes = 1 }), Throws.Nothing);

    [Test]
    public void A_time_limit_that_is_too_short_says_how_long_it_must_be()
    {
        var settings = Settings with { TimeLimit = TimeSpan.FromSeconds(10) };

        Assert.That(() => Generate(3, settings), Throws.TypeOf<PlanException>().With.Message.Match("--time-limit [0-9]+ or more"));
    }

    [Test]
    public void The_time_limit_suggested_by_the_error_is_long_enough()
    {
        for (ulong seed = 0; seed < 50; seed++)
        {
            var message = Assert.Throws<PlanException>(() => Generate(seed, Settings with { TimeLimit = TimeSpan.FromSeconds(10) }))!.Message;
            var seconds = int.Parse(message.Split("--time-limit ")[1].Split(' ')[0], System.Globalization.CultureInfo.InvariantCulture);
            Assert.That(() => Generate(seed, Settings with { TimeLimit = TimeSpan.FromSeconds(seconds + 1) }), Throws.Nothing);
        }
    }

    /// <summary>All kinds do not fit into one plan: each seed has some of them, and a few seeds have them all.</summary>
    [Test]
    public void With_default_faults_every_seed_has_a_plan_and_forty_seeds_cover_every_kind()
    {
        var offered = FaultCatalogue.All.RemoveAll(fault => fault.OnlyByName);
        var everything = Settings with { Faults = [.. offered.Select(fault => fault.Name)], TimeLimit = TimeSpan.FromSeconds(120) };
        var seen = new HashSet<string>();
        for (ulong seed = 1; seed <= 40; seed++)
        {
            var plan = Generate(seed, FaultChoice.Choose(seed, everything, FaultCatalogue.All));
            seen.UnionWith(plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name));
        }

        Assert.That(
            everything.Faults.Except(seen),
            Is.EquivalentTo(offered
                .Where(fault => fault.ObstacleWith(Settings) is not null || !fault.IsUsualWith(Settings))
                .Select(fault => fault.Name)));
    }

    /// <summary>Two leaders with clients of their own are what shows stale reads and lost writes best: no seed goes without.</summary>
    [Test]
    public void Every_default_plan_pauses_the_leader_and_resumes_it_partitioned()
    {
        var usual = Settings with { Faults = [.. FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name)], TimeLimit = TimeSpan.FromSeconds(70) };
        for (ulong seed = 1; seed <= 50; seed++)
        {
            var plan = Generate(seed, FaultChoice.Choose(seed, usual, FaultCatalogue.All));
            Assert.That(plan.Steps.OfType<FaultBeginStep>().Where(step => step.Fault is PartitionLeader).SelectMany(step => step.Fault.Targets), Has.Some.StartsWith("same-as:"), $"seed {seed}");
        }
    }

    /// <summary>What scenarios show best, random plans have, too.</summary>
    [TestCase("clock-jump", "transfer-leader")]
    [TestCase("idle", "reset")]
    public void Complementary_faults_are_planned_together(string first, string second)
    {
        var plan = Generate(3, Settings with { Faults = [first, second] });

        var together = plan.Steps.OfType<FaultBeginStep>().Where(step => step.Fault.Targets.Any(target => FaultTarget.SameAsFault(target) is not null)).ToList();
        Assert.That(together.Select(step => step.Fault.Name), Is.Not.Empty.And.All.EqualTo(second));
        Assert.That(PlanTimes.Of(plan).Values.Max(), Is.LessThanOrEqualTo(plan.Settings.TimeLimit));
    }

    /// <summary>As <c>rollout</c> does it where it is left to the suite what goes wrong.</summary>
    private static Plan GenerateUsual(ulong seed, int seconds)
    {
        var usual = Settings with { Faults = [.. FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name)], TimeLimit = TimeSpan.FromSeconds(seconds) };
        return Generate(seed, FaultChoice.Choose(seed, usual, FaultCatalogue.All));
    }

    /// <summary>The faults that begin once a step is over and end before the next one begins, by step.</summary>
    private static Dictionary<string, List<string>> ByStep(Plan plan)
    {
        var times = PlanTimes.Of(plan);
        var steps = plan.Steps.OfType<RolloutStep>().Select(step => step.Id).ToList();
        return steps.ToDictionary(step => step, step =>
        {
            var next = steps.IndexOf(step) + 1 < steps.Count ? times[steps[steps.IndexOf(step) + 1]] : TimeSpan.MaxValue;
            return plan.Steps.OfType<FaultBeginStep>().Where(fault => times[fault.Id] > times[step] && times[$"{fault.Id}-end"] < next).Select(fault => fault.Fault.Name).ToList();
        });
    }

    private static Plan Generate(ulong seed, PlanSettings settings) => PlanGenerator.Generate(seed, settings, FaultCatalogue.All);


    private static void ForAnySeed(Func<Plan, bool> property, int leastSeconds = 50) =>
        Prop.ForAll(ArbMap.Default.ArbFor<ulong>(), Gen.Choose(leastSeconds, 300).ToArbitrary(), (seed, seconds) =>
            property(Generate(seed, Settings with { TimeLimit = TimeSpan.FromSeconds(seconds) }))).QuickCheckThrowOnFailure();
}
