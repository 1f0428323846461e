namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>What a fault does to its nodes, as far as checkers need to know.</summary>
[Flags]
internal enum FaultActions
{
    None = 0,
    Pauses = 1 << 0,

    /// <summary>The fault cuts network links, which may depose a leader.</summary>
    Partitions = 1 << 1,

    TransfersLeadership = 1 << 2,

    /// <summary>The fault makes its own admin calls.</summary>
    CallsAdmin = 1 << 3,

    /// <summary>The fault makes disk writes fail on its target nodes.</summary>
    FailsWrites = 1 << 4,

    /// <summary>The fault makes its target nodes unreachable, so that peers must reconnect afterwards.</summary>
    Disconnects = 1 << 5,

    /// <summary>
    /// The fault leaves the other nodes and their links intact, so they can serve if they form a majority.
    /// </summary>
    SparesOthers = 1 << 6,

    /// <summary>The fault blocks disk writes on its target nodes, which stalls their Raft loops.</summary>
    StallsDisks = 1 << 7,
}
