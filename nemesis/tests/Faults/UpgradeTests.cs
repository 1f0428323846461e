using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class UpgradeTests : FaultFixture
{
    [Test]
    public async Task A_node_without_keys_runs_without_its_flags_and_then_with_them()
    {
        await Cluster.Nodes[1].WriteSidecarAsync(null, default);
        Cluster.MemoryNodes[1].IgnoresSidecar = true;
        var fault = On("n2", new Upgrade());

        await BeginAsync(fault);
        Assert.That(Cluster.Nodes[1].State, Is.EqualTo(NodeState.Running));
        await EndAsync(fault);

        Assert.That(
            Cluster.MemoryNodes[1].Calls.TakeLast(6),
            Is.EqualTo(new[] { "stop", "found without encryption-enabled,encryptionSidecarPath,kekFile from now on", "start", "stop", "found from now on", "start" }));
    }

    [Test]
    public async Task The_upgrade_fault_has_no_effect_on_a_node_with_keys()
    {
        await BeginAsync(On("n2", new Upgrade()));

        Assert.Multiple(() =>
        {
            Assert.That(Cluster.MemoryNodes[1].Calls, Does.Not.Contain("stop"));
            Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
        });
    }
}
