namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The order in which known-issue rules are applied. A violation is attributed to the first, most precise rule that
/// removes it.
/// </summary>
internal enum ExplanationStage
{
    /// <summary>Changes operations to what the disks prove.</summary>
    Correct,

    /// <summary>
    /// Corrects operations from disk evidence, assuming an order between the logs of several Raft groups.
    /// </summary>
    Infer,

    /// <summary>Relaxes the consistency or availability requirements on some operations.</summary>
    Weaken,

    /// <summary>Looks in the log for damage to the keys that are still invalid.</summary>
    Search,

    /// <summary>Attributes matching findings to the known issue, without changing the history.</summary>
    Excuse,
}
