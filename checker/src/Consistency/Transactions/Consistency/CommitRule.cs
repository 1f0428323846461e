namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Consistency;

/// <summary>
/// The constraint between a transaction's read point and commit point, in models with a total commit order.
/// </summary>
internal enum CommitRule
{
    /// <summary>A transaction reads and commits at a single instant.</summary>
    Serial,

    /// <summary>
    /// A transaction reads a snapshot and commits later, with no conflicting write committed in between.
    /// </summary>
    Snapshot,

    /// <summary>A transaction reads a snapshot and commits later; conflicting writes in between are allowed.</summary>
    Prefix,
}
