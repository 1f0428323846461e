namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The properties of a fault that affect plan generation and execution.</summary>
[Flags]
internal enum FaultTraits
{
    None = 0,

    /// <summary>The targets do not write to disk until the fault is healed.</summary>
    Stops = 1 << 0,

    /// <summary>The fault ends and restarts a process.</summary>
    Restarts = 1 << 1,

    /// <summary>The targets cannot take part in Raft while the fault is active.</summary>
    Disables = 1 << 2,

    /// <summary>The targets lose their disks and rejoin.</summary>
    Wipes = 1 << 3,

    /// <summary>The targets receive a snapshot after healing.</summary>
    ForcesSnapshot = 1 << 4,

    TransfersLeadership = 1 << 5,

    /// <summary>The fault makes a node rotate the data keys itself.</summary>
    RotatesKeys = 1 << 6,

    /// <summary>The effect depends on timing, so observing it once per plan suffices.</summary>
    Sporadic = 1 << 7,

    /// <summary>Generators use the fault only if the user names it.</summary>
    OnlyByName = 1 << 8,

    /// <summary>
    /// Only swarm plans choose the fault, so that existing seeds keep producing the same classic plans.
    /// </summary>
    SwarmOnly = 1 << 9,

    /// <summary>The fault needs a healthy cluster with no other active fault.</summary>
    RunsAlone = 1 << 10,

    /// <summary>The fault makes admin calls. Implied for the <c>admin</c> group.</summary>
    CallsAdmin = 1 << 11,

    /// <summary>Writes to the targets' disks fail, either everywhere or in <see cref="Fault.FailingPlace"/>.</summary>
    FailsWrites = 1 << 12,

    /// <summary>The partition is partial, so the targets can still disrupt other nodes.</summary>
    CutsSomeLinks = 1 << 13,

    /// <summary>Swarm plans choose the fault last, so that a seed's other faults stay the same.</summary>
    DrawnLast = 1 << 14,

    /// <summary>Writes to the targets' disks block.</summary>
    StallsDisks = 1 << 15,
}
