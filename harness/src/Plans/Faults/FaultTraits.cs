namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>What generators and the executor must know about a fault.</summary>
[Flags]
public enum FaultTraits
{
    None = 0,

    /// <summary>Its nodes do not touch their disks until it ends.</summary>
    Stops = 1 << 0,

    /// <summary>It ends a process and starts it again.</summary>
    Restarts = 1 << 1,

    /// <summary>Its nodes take no part in the group while it lasts.</summary>
    Disables = 1 << 2,

    /// <summary>Its nodes lose their disks and join anew.</summary>
    Wipes = 1 << 3,

    /// <summary>Its nodes get a snapshot when it is healed.</summary>
    ForcesSnapshot = 1 << 4,

    TransfersLeadership = 1 << 5,

    /// <summary>It makes a node rotate the data keys by itself.</summary>
    RotatesKeys = 1 << 6,

    /// <summary>Its effect depends on timing, so one witnessed injection stands for all of a plan.</summary>
    Sporadic = 1 << 7,

    /// <summary>No generator draws it.</summary>
    OnlyByName = 1 << 8,

    /// <summary>Swarm plans draw it. Classic plans do not, so their seeds keep their plans.</summary>
    SwarmOnly = 1 << 9,

    /// <summary>It needs a healthy cluster, and no other fault may be active during it.</summary>
    RunsAlone = 1 << 10,

    /// <summary>It makes admin calls of its own. The faults of the group <c>admin</c> need not say so.</summary>
    CallsAdmin = 1 << 11,

    /// <summary>Writes to its nodes' disks fail: everywhere, or in <see cref="Fault.FailingPlace"/>.</summary>
    FailsWrites = 1 << 12,

    /// <summary>It cuts only some links of its nodes, which can then still disturb the others.</summary>
    CutsSomeLinks = 1 << 13,

    /// <summary>Swarm plans draw it after everything else, so that it changes none of a seed's other faults.</summary>
    DrawnLast = 1 << 14,

    /// <summary>Writes to its nodes' disks wait.</summary>
    StallsDisks = 1 << 15,
}
