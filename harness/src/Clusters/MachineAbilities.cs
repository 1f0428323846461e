using Elastickv.Jepsen.Harness.Clusters.Clocks;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>What the machine that carries a cluster lets be done to it, besides stopping nodes and cutting links: asked of it, never assumed.</summary>
/// <param name="Delays">Bytes can be made late.</param>
/// <param name="Packets">There are packets, which can be lost or doubled one by one. A stream has none.</param>
public sealed record MachineAbilities(bool Delays, bool Packets)
{
    /// <summary>Why the nodes' disks cannot lose what was not flushed; null if they can.</summary>
    public string? PowerObstacle { get; init; }

    /// <summary>Why no node can have a wall clock of its own; null if it can.</summary>
    public string? ClockObstacle { get; init; }

    /// <summary>Why connections between nodes cannot be reset; null if they can.</summary>
    public string? ResetObstacle { get; init; }

    /// <summary>Why packets cannot be duplicated although there are packets; null if they can.</summary>
    public string? DuplicationObstacle { get; init; }

    /// <summary>Processes, whose connections are spliced by the suite itself.</summary>
    public static readonly MachineAbilities OfProcesses = new(Delays: true, Packets: false) { ClockObstacle = ProcessClock.Obstacle };

    /// <summary>Containers on a kernel that has everything; which of it is there shows once they run.</summary>
    public static readonly MachineAbilities OfContainers = new(Delays: true, Packets: true) { ClockObstacle = ProcessClock.Obstacle };
}
