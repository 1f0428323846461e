using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class SidecarFaultTests : FaultFixture
{
    [Test]
    public async Task A_wiped_sidecar_is_gone_until_the_refusing_node_is_rebuilt()
    {
        Sidecars.Add("n2", await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None));
        var fault = On("n2", new WipeSidecar());
        await BeginAsync(fault);
        Assert.That(await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None), Is.Null);

        await EndAsync(fault);

        Assert.That(Starts, Is.EqualTo(new[] { StartReason.WipedSidecar, StartReason.RebuiltSidecar }));
    }

    [Test]
    public async Task A_new_sidecar_is_wiped_only_after_it_has_settled()
    {
        var fault = On("n2", new WipeSidecar());
        var before = Events.Clock.Elapsed;

        await BeginAsync(fault);
        Assert.That(Events.Clock.Elapsed - before, Is.GreaterThanOrEqualTo(TimeSpan.FromSeconds(1)));
        await EndAsync(fault);

        Assert.That(Starts, Is.EqualTo(new[] { StartReason.WipedSidecar, StartReason.RebuiltSidecar }));
    }

    [Test]
    public async Task Without_a_sidecar_the_node_is_only_restarted_and_the_fault_says_so()
    {
        await Cluster.Nodes[1].WriteSidecarAsync(null, CancellationToken.None);
        var fault = On("n2", new WipeSidecar());

        await BeginAsync(fault);

        Assert.That(Events.Details(RunEventKind.Note).Single(), Does.StartWith("n2 wipe-sidecar: "));
    }

    [Test]
    public async Task A_rolled_back_sidecar_is_an_earlier_one_of_the_same_node()
    {
        Sidecars.Add("n2", await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None));
        var first = Cluster.Sidecar;
        Cluster.Apply(sidecar => sidecar with { StorageEnvelope = true });
        Sidecars.Add("n2", await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None));
        var fault = On("n2", new RollbackSidecar());
        await BeginAsync(fault);
        Assert.That(await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None), Is.EqualTo(first.ToBytes()));

        await EndAsync(fault);

        Assert.That(Starts, Is.EqualTo(new[] { StartReason.OlderSidecar, StartReason.RebuiltSidecar }));
    }

    [Test]
    public async Task Without_an_older_sidecar_the_node_is_only_restarted_and_the_fault_says_so()
    {
        var fault = On("n2", new RollbackSidecar());

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(Events.Details(RunEventKind.Note).Single(), Does.StartWith("n2 rollback-sidecar: "));
            Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart }));
        });
    }
}
