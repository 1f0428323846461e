namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What a fault does to its nodes, as far as checkers need to know.</summary>
[Flags]
public enum FaultActions
{
    None = 0,
    Pauses = 1 << 0,

    /// <summary>It cuts links, which may depose a leader.</summary>
    Partitions = 1 << 1,

    TransfersLeadership = 1 << 2,

    /// <summary>It makes admin calls of its own.</summary>
    CallsAdmin = 1 << 3,

    /// <summary>Writes to their disks fail.</summary>
    FailsWrites = 1 << 4,

    /// <summary>Their peers cannot reach them, and must connect again afterwards.</summary>
    Disconnects = 1 << 5,

    /// <summary>It leaves the other nodes and the links between them alone, so a majority of them can serve.</summary>
    SparesOthers = 1 << 6,

    /// <summary>Writes to their disks wait, and so does their Raft loop.</summary>
    StallsDisks = 1 << 7,
}
