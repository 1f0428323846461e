using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

/// <summary>Starts that must be refused.</summary>
[Category("Slow")]
internal sealed class StartFaultTests : FaultFixture
{
    private static IEnumerable<Fault> Ways() =>
    [
        .. ForgedSidecar.Ways.Select(way => new ForgedSidecar { Way = way }),
        .. WrongKek.Every.Select(way => new WrongKek { Way = way }),
        .. DroppedFlags.Every.Select(way => new DroppedFlags { Way = way }),
    ];

    [TestCaseSource(nameof(Ways))]
    public async Task A_correct_node_refuses_once_and_restarts_with_its_original_sidecar(Fault way)
    {
        var fault = On("n2", way);
        var before = await Cluster.Nodes[1].ReadSidecarAsync(CancellationToken.None);

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.Multiple(() =>
        {
            Assert.That(Events.Details(RunEventKind.NodeStart).Count(detail => detail.StartsWith(StartOutcome.Refused, StringComparison.Ordinal)), Is.EqualTo(1));
            Assert.That(Events.Details(RunEventKind.NodeStart).Last(), Is.EqualTo(StartOutcome.Ready));
            Assert.That(Cluster.MemoryNodes[1].ReadSidecarAsync(CancellationToken.None).Result, Is.EqualTo(before));
            Assert.That(Events.Names(RunEventKind.Note), Has.None.EqualTo(RunNote.ChangedByRefusal));
        });
    }

    [TestCaseSource(nameof(Ways))]
    public async Task A_start_despite_misconfiguration_is_recorded(Fault way)
    {
        Cluster.MemoryNodes[1].IgnoresSidecar = true;
        var fault = On("n2", way);

        await BeginAsync(fault);
        await EndAsync(fault);

        var start = Events.All.First(happened => happened.Kind == RunEventKind.NodeStart);
        Assert.That(start.Detail, Is.EqualTo(StartOutcome.Ready));
        Assert.That(start.Name, Is.EqualTo(StartReason.ForgedSidecar).Or.EqualTo(StartReason.WrongKek).Or.EqualTo(StartReason.DroppedFlags));
    }

    [Test]
    public async Task A_node_in_its_first_epoch_is_started_once_more_before_it_gets_the_sidecar_of_another()
    {
        Cluster.MemoryNodes[1].CountsEpochs = true;
        Cluster.MemoryNodes[1].Apply();
        var fault = On("n2", new ForgedSidecar { Way = "of another node" });

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart, StartReason.ForgedSidecar, StartReason.RebuiltSidecar }));
    }

    [Test]
    public async Task A_node_that_is_not_registered_need_not_refuse_the_sidecar_of_another()
    {
        Control.IsRegistered = _ => false;
        var fault = On("n2", new ForgedSidecar { Way = "of another node" });

        await BeginAsync(fault);
        await EndAsync(fault);

        Assert.That(Starts, Is.EqualTo(new[] { StartReason.Restart }));
        Assert.That(Events.Names(RunEventKind.Note), Is.EqualTo(new[] { RunNote.FaultWithoutEffect }));
    }
}
