namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Graphs;

/// <summary>
/// The reason why one transaction precedes another. Kinds that prove more severe anomalies come first.
/// </summary>
internal enum DependencyKind
{
    /// <summary>The later transaction overwrote a version that the earlier one wrote.</summary>
    WriteWrite,

    /// <summary>The later transaction read a version that the earlier one wrote.</summary>
    WriteRead,

    /// <summary>One process completed the earlier transaction before invoking the later one.</summary>
    Process,

    /// <summary>The earlier transaction completed before the later one began.</summary>
    RealTime,

    /// <summary>
    /// A write-write dependency inferred by assuming that no read missed a write. A cycle with this edge is an anomaly
    /// even if the assumption is false, because a write was then missed.
    /// </summary>
    Inferred,

    /// <summary>An anti-dependency: the later transaction overwrote a version that the earlier one read.</summary>
    ReadWrite,
}
