using Elastickv.Jepsen.Harness.Clusters.Clocks;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The faults that a cluster's host supports besides stopping nodes and cutting links, determined by probing.
/// </summary>
/// <param name="Delays">Whether traffic can be delayed.</param>
/// <param name="Packets">
/// Whether individual packets can be dropped or duplicated, which a stream proxy cannot do.
/// </param>
internal sealed record MachineAbilities(bool Delays, bool Packets)
{
    /// <summary>The reason why power loss cannot be simulated; null if it can.</summary>
    public string? PowerObstacle { get; init; }

    /// <summary>The reason why per-node clock skew is unsupported; null if it is supported.</summary>
    public string? ClockObstacle { get; init; }

    /// <summary>Why connections between nodes cannot be reset; null if they can.</summary>
    public string? ResetObstacle { get; init; }

    /// <summary>
    /// The reason why packet duplication is unsupported despite <c>Packets</c>; null if it is supported.
    /// </summary>
    public string? DuplicationObstacle { get; init; }

    /// <summary>The capabilities of local processes, whose connections the suite proxies.</summary>
    public static readonly MachineAbilities OfProcesses = new(Delays: true, Packets: false) { ClockObstacle = ProcessClock.UnsupportedReason };

    /// <summary>
    /// The capabilities of containers on a fully featured kernel. The actual ones are probed once the containers run.
    /// </summary>
    public static readonly MachineAbilities OfContainers = new(Delays: true, Packets: true) { ClockObstacle = ProcessClock.UnsupportedReason };
}
