using Elastickv.Jepsen.Harness.Clusters.Clocks;
using Elastickv.Jepsen.Harness.Clusters.Engine;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Skews the wall clock of a container's processes. Requires a local Docker Engine.</summary>
internal static class ContainerClock
{
    /// <summary>Returns why container clocks cannot be set, or null if they can.</summary>
    /// <param name="toolbox">A running toolbox container.</param>
    public static async Task<string?> FindUnsupportedReasonAsync(EngineClient engine, string toolbox, CancellationToken cancellationToken) =>
        ProcessClock.UnsupportedReason ?? await SameMachine.FindUnsupportedReasonAsync(engine, toolbox, cancellationToken);

    /// <summary>
    /// Installs the clock stub in every process of a paused container, since PID 1 may be only a launcher.
    /// </summary>
    /// <exception cref="IOException">See <see cref="ProcessClock.Attach"/>.</exception>
    public static async Task<IReadOnlyList<ProcessClock>> AttachAsync(EngineClient engine, string container, CancellationToken cancellationToken) =>
        [.. ProcessIdentity.Family(await SameMachine.PidAsync(engine, container, cancellationToken)).Select(ProcessClock.Attach)];
}
