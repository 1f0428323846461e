using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workers;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Nemesis.Points;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Tests;

/// <summary>Makes scenes with the keeper and the evidence of a real run.</summary>
internal static class FaultScenes
{
    /// <summary>The faults that work on a cluster in memory. Probes need a node's real ports and files.</summary>
    public static IEnumerable<Fault> InMemory =>
        FaultCatalogue.All.Where(fault => fault is not PointFault && !fault.Witnesses().Contains(Prober.Witness));

    public static FaultScene Of(ICluster cluster, MemoryControl control, EventList events)
    {
        var time = events.Clock.Time;
        var calls = new RolloutCaller(cluster, control, RolloutCalls.Create(cluster, control));
        return new FaultScene(
            cluster, new NodeKeeper(cluster, control, events.Timeline, time), new SidecarArchive(control, events.Clock), control, calls, new ClientGate(), new FaultEvidence(events.Timeline), time);
    }
}
