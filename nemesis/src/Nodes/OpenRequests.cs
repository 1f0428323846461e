using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Nemesis.Nodes;

/// <summary>Waits for the in-flight requests of paused clients.</summary>
internal static class OpenRequests
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    /// <summary>Waits for all in-flight client requests to the nodes to finish. Returns false on timeout.</summary>
    public static Task<bool> DrainAsync(this FaultScene scene, ImmutableArray<string> nodes, CancellationToken stop) =>
        Repeat.UntilAsync(
            _ => Task.FromResult(nodes.Sum(scene.Clients.CountOpenRequests) == 0),
            PollInterval, scene.Profile.ScaleTimeout(Timeout), scene.Time, stop);
}
