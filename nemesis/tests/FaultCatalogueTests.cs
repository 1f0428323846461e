using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Tests.Faults;
using Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

namespace Elastickv.Jepsen.Nemesis.Tests;

public class FaultCatalogueTests : FaultFixture
{
    [Test]
    public async Task Every_fault_leaves_the_cluster_as_it_found_it()
    {
        foreach (var each in FaultScenes.InMemory.Where(fault => fault.ObstacleWith(PlanSample.Settings) is null))
        {
            var fault = On("n2", each);
            await BeginAsync(fault);
            await EndAsync(fault);

            Assert.Multiple(() =>
            {
                Assert.That(Cluster.Nodes.Select(node => node.State), Is.All.EqualTo(NodeState.Running), fault.Name);
                Assert.That(Cluster.MemoryNetwork.Broken, Is.Empty, fault.Name);
            });
        }
    }

    [Test]
    public void Every_name_and_every_group_means_one_thing()
    {
        var names = FaultCatalogue.All.Select(fault => fault.Name).Concat(FaultCatalogue.All.Select(fault => fault.Group).Distinct()).ToList();

        Assert.That(names, Is.Unique.And.No.Member("all").And.No.Member("none"));
    }

    /// <summary>What planted defects of the reference node show, each in a scenario that has the fault (docs/measurements.md).</summary>
    private static readonly Dictionary<string, string> ByDefect = new()
    {
        ["pause"] = "stale-leader",
        ["partial-flags"] = "rollout-guards",
        ["invalid-bootstrap"] = "rollout-guards",
        ["absent-member"] = "rollout-guards",
        ["halting-call"] = "halting-call",
        ["trial-starts"] = "start-guards",
        ["edit-rows"] = "edited-files",
        ["early-raft-cutover"] = "raft-before-storage",
        ["miss-promotion"] = "promotion-missed",
        ["restart-with-learner"] = "promotion-missed",
        ["operator-step"] = "operator-commands",
        ["admin-queries"] = "operator-commands",
        ["optional-features"] = "operator-commands",
        ["kill-catching-up"] = "kill-in-backlog",
        ["make-leader"] = "rotation-overtakes-registration",
        ["overtake-snapshot"] = "snapshot-overtaken",
        ["interrupt-transfer"] = "raft-windows",
        ["learner-alone"] = "raft-windows",
        ["kill-in-commit"] = "coordinator-killed",
        ["slow-rewrite"] = "power-loss-each-operation",
        ["resource-checkpoint"] = "leaks",
        ["reset"] = "duplicate-forward",
        ["idle"] = "idle-after-cutover",
        ["disk-rollback"] = "disk-restored",
        ["torn-write"] = "torn-log",
        ["corrupt"] = "damaged-disk",
        ["transfer-leader"] = "leader-flips-in-cutover",
        ["transfer-back"] = "leader-leads-twice",
        ["replace-member"] = "member-replaced",
        ["rename-member"] = "member-replaced",
        ["learner"] = "learner-joins-late",
        ["admin-cut-short"] = "cutover-cut-short",
        ["scatter-leaders"] = "leaders-apart",
        ["split-range"] = "sharded-rollout",
        ["upgrade-node"] = "build-upgrade",
        ["rollback-node"] = "build-upgrade",
        ["rotate-on-startup"] = "build-upgrade",
        ["cold-restore"] = "cold-restore",
        ["partition-ring"] = "ring-partition",
        ["snapshot-restore"] = "snapshot-restore",
        ["key-service-outage"] = "key-service-fails",
    };

    /// <summary>
    /// No scenario has these. The first four show the bugs snapshot-failure-unreported, snapshot-membership-ignored,
    /// group-ahead-of-keys and unknown-commit-aborted; no planted bug is known to need the others.
    /// </summary>
    private static readonly string[] InNightsOnly =
    [
        "break-snapshot", "miss-membership", "slow-group", "lose-replies", "uncommitted-tail", "pause-in-commit",
        "late-transfer",
    ];

    /// <summary>Campaigns add these for a node with points. The crash sweep shows U-85 to U-88.</summary>
    private static readonly string[] WithPoints = ["kill-at-point", "delay-at-points", "record-disk-calls"];

    /// <summary>A new fault must show what it finds: in one of these tests, or in a scenario with a planted defect.</summary>
    [Test]
    public void Every_fault_finds_something() => Assert.That(
        FaultCatalogue.All.Select(fault => fault.Name).Except(BiteTests.Names).Except(ContainerBiteTests.Names).Except(JudgedFaultTests.Names).Except(ByDefect.Keys),
        Is.EquivalentTo(InNightsOnly.Concat(WithPoints)));

    [Test]
    public void What_a_scenario_shows_is_in_it() => Assert.That(
        ByDefect.Where(shown => !ScenarioCatalogue.All.Single(scenario => scenario.Name == shown.Value).PlanOf(1, PlanSample.Settings with { Faults = [] }).Steps
            .OfType<FaultBeginStep>().Any(step => step.Fault.Name == shown.Key)),
        Is.Empty);
}
