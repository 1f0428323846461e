using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Rollouts;

/// <summary>
/// A prebuilt rollout request, which a fault can repeat, send to the wrong node, or send with too short a timeout.
/// </summary>
/// <param name="Detail">A description for the timeline.</param>
/// <param name="Send">Sends it; throws <see cref="Clusters.Admin.GrpcException"/> on any answer but OK.</param>
internal sealed record PreparedCall(string Detail, Func<INode, TimeSpan, CancellationToken, Task> Send)
{
    /// <summary>The step, one of <see cref="RolloutAction"/>.</summary>
    public string Action { get; init; } = "";

    /// <summary>
    /// Whether the call installs keys. Of two such calls for the same rollout step, only one may take effect.
    /// </summary>
    public bool BringsKeys { get; init; }
}
