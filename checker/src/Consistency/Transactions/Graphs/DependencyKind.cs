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
    /// A write-write dependency that holds unless some read missed a write. Either way, a cycle with it proves at least
    /// a missed write.
    /// </summary>
    Inferred,

    /// <summary>An anti-dependency: the later transaction overwrote a version that the earlier one read.</summary>
    ReadWrite,
}
