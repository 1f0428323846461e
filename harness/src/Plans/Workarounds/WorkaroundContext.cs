using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;

namespace Elastickv.Jepsen.Harness.Plans.Workarounds;

internal sealed record WorkaroundContext(Plan Plan, ICluster Cluster, IClusterControl Control, TimeProvider Time)
{
    /// <summary>Adds an event to the timeline, given its kind, name, nodes and fields.</summary>
    public required Action<string, string, ImmutableArray<string>, EventData> Record { get; init; }

    /// <summary>Shows what the run is waiting for, until the result is disposed.</summary>
    public required Func<string, IDisposable> BeginWait { get; init; }
}
