using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>Plans under the shipped known issues.</summary>
internal sealed class WorkaroundPlanTests
{
    private static readonly ImmutableArray<KnownIssue> Issues = KnownIssueFile.ReadShipped();

    private static readonly PlanSettings Usual = PlanSample.Settings with
    {
        Faults = [.. FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name)],
        TimeLimit = TimeSpan.FromSeconds(70),
        Avoid = KnownCauses.Avoidances(Issues, "", scenario: null),
    };

    [Test]
    [Category("Slow")]
    public void Every_seed_has_the_main_faults_after_the_raft_cutover_and_no_lag_during_a_key_change()
    {
        string[] main = ["kill", "partition-leader", "snapshot-lag", "wipe-sidecar"];
        for (ulong seed = 1; seed <= 500; seed++)
        {
            var plan = Generate(seed, Usual);
            var times = PlanTimes.Of(plan);
            var faults = plan.Steps.OfType<FaultBeginStep>().ToList();
            var late = faults.Where(step => times[step.Id] > times[RolloutAction.EnableRaftEnvelope]);
            var overlapping = faults.Where(step => step.Fault.DisablesNodes && RolloutAction.InOrder[1..]
                .Any(change => times[step.Id] <= times[change] && times[change] <= times[$"{step.Id}-end"]));

            Assert.That(main.Except(late.Select(step => step.Fault.Name)), Is.Empty, $"seed {seed}");
            Assert.That(overlapping, Is.Empty, $"seed {seed}");
        }
    }

    [Test]
    public void Quiet_follows_the_raft_cutover_and_a_lag_follows_the_last_leader_change([Range(1, 10)] int seed)
    {
        var steps = Generate((ulong)seed, Usual).Steps;
        var quiet = steps.OfType<WaitStep>().Single().When;
        var names = steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name).ToList();

        Assert.That(quiet.Delay.TotalSeconds, Is.EqualTo(8));
        Assert.That(quiet.After, Does.Contain(RolloutAction.EnableRaftEnvelope));
        Assert.That(names[names.LastIndexOf("snapshot-lag") - 1], Is.AnyOf("kill", "pause", "partition-leader"));
    }

    [Test]
    public void Without_a_lag_quiet_follows_the_leader_change([Range(1, 3)] int seed)
    {
        var plan = Generate((ulong)seed, Usual with { Faults = Usual.Faults.Remove("snapshot-lag") });

        Assert.That(plan.Steps.OfType<WaitStep>().Select(step => step.When.Leader), Is.EqualTo([false, true]));
    }

    [Test]
    public void A_plan_leaves_time_for_the_wait_before_each_restart()
    {
        var withoutWait = Usual.Avoid.Select(
            issue => issue with { Workarounds = issue.Workarounds.Remove(Workaround.WriteBeforeRestart) });

        Assert.That(CountRestarts(Usual), Is.LessThan(CountRestarts(Usual with { Avoid = [.. withoutWait] })));

        static int CountRestarts(PlanSettings settings) => Enumerable.Range(1, 20).Sum(seed =>
            Generate((ulong)seed, settings).Steps.Count(step => step is FaultBeginStep { Fault.RestartsNodes: true }));
    }

    [Test]
    public void Only_the_avoided_ways_of_a_fault_are_left_out()
    {
        var plan = PlanGenerator.Generate(1, Usual with { Faults = ["dropped-flags"] }, FaultCatalogue.All);

        Assert.That(
            plan.Steps.OfType<FaultBeginStep>().Select(step => ((DroppedFlags)step.Fault).Way).Distinct(),
            Is.EquivalentTo(["without --encryption-enabled", "without --kekFile"]));
    }

    [Test]
    public void A_stored_plan_keeps_its_workarounds()
    {
        var stored = PlanFile.Parse(PlanFile.Bytes(Generate(1, Usual)), "plan.json", FaultCatalogue.All);

        Assert.That(stored.Settings.Avoid.SelectMany(issue => issue.Workarounds).Distinct(),
            Is.EquivalentTo(Workaround.All));
    }

    [Test]
    public void No_other_issue_brings_a_workaround_into_the_scenario_that_must_run_without_it()
    {
        foreach (var issue in Issues.Where(issue => issue.Avoid is not null))
        {
            var used = KnownCauses.Avoidances(Issues, "", issue.Scenario).SelectMany(other => other.Workarounds);

            Assert.That(used.Intersect(issue.Avoid!.Workarounds), Is.Empty, issue.Id);
        }
    }

    [TestCase("cutover-inherited", ExpectedResult = false)]
    [TestCase("rolling-restart-each-phase", ExpectedResult = true)]
    public bool A_scenario_keeps_its_snapshots_unless_a_node_lags_during_a_key_change(string name) =>
        ScenarioCatalogue.All.Single(each => each.Name == name).PlanOf(1, Usual).Settings.SnapshotCount
            == Usual.SnapshotCount;

    [Test]
    public void A_misspelt_workaround_or_way_is_refused()
    {
        Avoidance[] wrong =
            [new() { Workarounds = ["nope"] }, new() { Faults = [new("dropped-flags") { Way = "nope" }] }];
        foreach (var avoidance in wrong)
        {
            Assert.That(
                () => AvoidanceValidator.Validate(avoidance, FaultCatalogue.All),
                Throws.TypeOf<PlanException>().With.Message.Contains("nope"));
        }
    }

    private static Plan Generate(ulong seed, PlanSettings settings) =>
        PlanGenerator.Generate(seed, FaultChoice.Choose(seed, settings, FaultCatalogue.All), FaultCatalogue.All);
}
