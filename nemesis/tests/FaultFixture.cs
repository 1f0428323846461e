using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>A bootstrapped cluster in memory, for faults to happen to.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal abstract class FaultFixture
{
    private protected FaultFixture()
    {
        Events = new EventList(new FastTime(20));
        Control = new MemoryControl(Cluster);
        Scene = FaultScenes.Of(Cluster, Control, Events);
    }

    private protected MemoryCluster Cluster { get; } = new();

    private protected MemoryControl Control { get; }

    private protected EventList Events { get; }

    private protected SidecarArchive Sidecars => (SidecarArchive)Scene.Sidecars;

    private protected FaultScene Scene { get; }

    /// <summary>Why nodes were started, in order.</summary>
    private protected IEnumerable<string> Starts => Events.Names(RunEventKind.NodeStart);

    [SetUp]
    public async Task Bootstrap()
    {
        await Cluster.StartAsync(CancellationToken.None);
        Cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
    }

    private protected static Fault On(string node, Fault fault) => fault with { Nodes = [node] };

    private protected Task BeginAsync(Fault fault) => fault.BeginAsync(Scene, CancellationToken.None);

    private protected Task EndAsync(Fault fault) => fault.EndAsync(Scene, CancellationToken.None);
}
