using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Nemesis.Tests.Faults;
using Elastickv.Jepsen.Nemesis.Tests.SmallNodes;

namespace Elastickv.Jepsen.Nemesis.Tests;

internal sealed class FaultCatalogueTests : FaultFixture
{
    [Test]
    [Category("Slow")]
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
    public void Fault_names_and_group_names_are_unique()
    {
        var names = FaultCatalogue.All.Select(fault => fault.Name).Concat(FaultCatalogue.All.Select(fault => fault.Group).Distinct()).ToList();

        Assert.That(names, Is.Unique.And.No.Member("all").And.No.Member("none"));
    }

    /// <summary>NodeDefectsTests checks the defects that are named.</summary>
    [Test]
    public void Every_fault_has_a_planted_defect_or_a_detection_test() => Assert.That(
        FaultCatalogue.All.Where(fault => fault.Description.Proof is null).Select(fault => fault.Name),
        Is.SubsetOf(BiteTests.Names.Concat(ContainerBiteTests.Names).Concat(JudgedFaultTests.Names)));
}
