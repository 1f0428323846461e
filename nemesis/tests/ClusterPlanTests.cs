using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>Random plans for several Raft groups, two builds and a key service.</summary>
internal sealed class ClusterPlanTests
{
    private static readonly PlanSettings Usual =
        PlanSample.Settings with { TimeLimit = TimeSpan.FromSeconds(120) };

    [Test]
    public void A_plan_for_several_groups_scatters_the_leaders([Range(1ul, 10ul)] ulong seed) =>
        Assert.That(
        FaultsOf(seed, Usual with { Groups = 3 }).Select(fault => fault.Name),
        Has.Member("scatter-leaders").And.No.Member("replace-member").And.No.Member("learner"));

    [Test]
    public void Plans_aim_at_the_leader_of_every_group() => Assert.That(
        Enumerable.Range(1, 10).SelectMany(seed => FaultsOf((ulong)seed, Usual with { Groups = 3 }))
            .SelectMany(fault => fault.Targets),
        Is.SupersetOf(["leader-of-2", "leader-of-3"]));

    [Test]
    public void An_upgrade_reaches_every_node_and_rolls_an_upgraded_one_back([Range(1ul, 10ul)] ulong seed)
    {
        var steps = FaultsOf(seed, Usual with { Upgrades = true }).Where(fault => fault.UpgradesNode)
            .Select(fault => $"{fault.Name} {fault.Targets[0]}").ToList();

        Assert.That(
            steps, Is.EquivalentTo(["upgrade-node n1", "upgrade-node n2", "upgrade-node n3", "rollback-node n1"]));
        Assert.That(steps[0], Is.EqualTo("upgrade-node n1"));
        Assert.That(steps[^1], Is.EqualTo("upgrade-node n3"));
    }

    [Test]
    public void A_plan_with_a_key_service_has_an_outage_and_touches_no_kek_file([Range(1ul, 10ul)] ulong seed)
    {
        var faults = FaultsOf(seed, Usual with { KekService = KeyServiceKind.Vault });

        Assert.That(faults.Select(fault => fault.Name), Does.Contain("key-service-outage"));
        Assert.That(faults.Where(fault => fault.Has(FaultTraits.NeedsKekFile)), Is.Empty);
    }

    [Test]
    public void A_single_node_has_a_default_plan([Range(1ul, 20ul)] ulong seed) => Assert.That(
        FaultsOf(seed, Usual with { Nodes = 1 }).Select(fault => fault.Name), Does.Contain("kill").And.No.Member("snapshot-lag"));

    private static List<Fault> FaultsOf(ulong seed, PlanSettings settings)
    {
        var usual = FaultCatalogue.All.Where(fault => !fault.OnlyByName).Select(fault => fault.Name);
        var chosen = FaultChoice.Choose(seed, settings with { Faults = [.. usual] }, FaultCatalogue.All);
        var plan = PlanGenerator.Generate(seed, chosen, FaultCatalogue.All);
        return [.. plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault)];
    }
}
