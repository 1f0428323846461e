using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>Plans that avoid known issues or run without encryption, and what is known about them before a run.</summary>
internal sealed class AvoidancePlanTests
{
    private static readonly PlanSettings Usual = PlanSample.Settings with
    {
        Faults = [.. FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name)],
        TimeLimit = TimeSpan.FromSeconds(70),
    };

    private static readonly Avoidance Issue = new()
    {
        Issue = "X-1",
        Faults =
        [
            new AvoidedFault("membership") { From = RolloutAction.Bootstrap },
            new AvoidedFault("wipe-sidecar"),
            new AvoidedFault(AvoidedFault.Restarts) { From = RolloutAction.Bootstrap, Until = RolloutAction.RotateStorage },
            new AvoidedFault(AvoidedFault.All) { From = RolloutAction.EnableRaftEnvelope, Until = RolloutAction.EnableRaftEnvelope },
        ],
    };

    [Test]
    public void A_random_plan_keeps_out_of_the_windows_and_still_kills_and_partitions_the_leader()
    {
        for (ulong seed = 1; seed <= 100; seed++)
        {
            var plan = Generate(seed, Usual with { Avoid = [Issue] });
            var times = PlanTimes.Of(plan);
            var faults = plan.Steps.OfType<FaultBeginStep>().ToList();

            Assert.Multiple(() =>
            {
                Assert.That(plan.Steps.OfType<RolloutStep>().Select(step => step.Action), Is.EqualTo(RolloutAction.InOrder));
                Assert.That(faults.Exists(step => step.Fault is Kill { Targets: [FaultTarget.Leader] }), $"seed {seed}");
                Assert.That(faults.Exists(step => step.Fault is PartitionLeader), $"seed {seed}");
                Assert.That(faults.Exists(step => step.Fault is WipeSidecar), Is.False, $"seed {seed}");
                Assert.That(Overlapping(RolloutAction.Bootstrap, null).Where(fault => fault.WipesNodes), Is.Empty);
                Assert.That(
                    Overlapping(RolloutAction.Bootstrap, RolloutAction.RotateStorage)
                        .Where(fault => fault.RestartsNodes),
                    Is.Empty);
                Assert.That(Overlapping(RolloutAction.EnableRaftEnvelope, RolloutAction.EnableRaftEnvelope), Is.Empty);
            });

            IEnumerable<Fault> Overlapping(string from, string? until) => faults
                .Where(step => times[$"{step.Id}-end"] >= times[from] && (until is null || times[step.Id] <= times[until]))
                .Select(step => step.Fault);
        }
    }

    [Test]
    public void An_unencrypted_plan_has_no_rollout_and_no_key_fault([Values(1u, 2u, 3u, 4u, 5u)] uint seed)
    {
        var plan = Generate(seed, Usual with { Unencrypted = true });

        Assert.That(plan.Steps.OfType<RolloutStep>(), Is.Empty);
        Assert.That(plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Group), Is.Not.Empty.And.None.AnyOf("keys", "admin"));
    }

    [Test]
    public void An_unencrypted_plan_without_faults_lasts_its_time()
    {
        var plan = PlanGenerator.Generate(1, Usual with { Unencrypted = true, Faults = [] }, FaultCatalogue.All);

        Assert.That(PlanTimes.Estimate(plan), Is.InRange(Usual.TimeLimit * 0.9, Usual.TimeLimit));
    }

    [Test]
    public void A_key_fault_that_is_named_for_an_unencrypted_plan_is_refused() => Assert.That(
        () => PlanGenerator.Generate(1, Usual with { Unencrypted = true, Faults = ["kill", "wrong-kek"] }, FaultCatalogue.All),
        Throws.TypeOf<PlanException>().With.Message.Contains("wrong-kek"));

    [TestCaseSource(typeof(ScenarioCatalogue), nameof(ScenarioCatalogue.All))]
    public void An_unencrypted_scenario_has_no_rollout_or_is_refused(Scenario scenario)
    {
        var settings = Usual with { Unencrypted = true };

        if (scenario.NeedsEncryption)
            Assert.That(() => scenario.PlanOf(1, settings), Throws.TypeOf<PlanException>());
        else
            Assert.That(scenario.PlanOf(1, settings).Steps, Is.Not.Empty.And.None.InstanceOf<RolloutStep>());
    }

    [Test]
    public void A_fault_that_is_named_beside_a_group_is_always_planned()
    {
        for (ulong seed = 1; seed <= 20; seed++)
        {
            var plan = Generate(seed, Usual with { NamedFaults = ["learner"] });
            Assert.That(plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name), Does.Contain("learner"));
        }
    }

    [TestCase("rewrap-kek", "Unsupported new-kek", "Unsupported admin-early", "Unsupported rewrap-keys")]
    [TestCase("killed-at-each-step", "Unsupported kill-at-step")]
    [TestCase(
        "rewrite-and-retire",
        "Unsupported admin-early",
        "Unsupported retire-raft-key",
        "Unsupported rewrite-values",
        "Unsupported retire-storage-key")]
    [TestCase("power-loss-each-step", "Unavailable power-loss")]
    [TestCase("stale-leader")]
    public void Missing_node_and_machine_capabilities_are_reported_before_the_run(string scenario, params string[] expected)
    {
        var plan = ScenarioCatalogue.All.Single(each => each.Name == scenario).PlanOf(1, Usual);
        var machine = MachineAbilities.OfProcesses with { PowerObstacle = "not root" };
        var profile = new NodeProfile { UnimplementedCalls = [AdminCall.Rewrap, AdminCall.Rewrite, AdminCall.Retire] };

        var skipped = PlanCoverage.FindSkipped(plan, machine, new NodeAbilities(false, false), profile);

        Assert.That(skipped.Select(untested => $"{untested.Reason} {untested.Name}"), Is.EqualTo(expected));
    }

    private static Plan Generate(ulong seed, PlanSettings settings) =>
        PlanGenerator.Generate(seed, FaultChoice.Choose(seed, settings, FaultCatalogue.All), FaultCatalogue.All);
}
