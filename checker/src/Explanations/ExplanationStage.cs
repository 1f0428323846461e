namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The order in which known-issue rules are applied. A violation is attributed to the first, most precise rule that
/// removes it.
/// </summary>
internal enum ExplanationStage
{
    /// <summary>Corrects operations in the history to match what the disks prove.</summary>
    Correct,

    /// <summary>
    /// Corrects operations from disk evidence, assuming an order between the logs of several Raft groups.
    /// </summary>
    Infer,

    /// <summary>Relaxes the consistency or availability requirements on some operations.</summary>
    Weaken,

    /// <summary>Searches the Raft log for known bugs that explain the keys that still fail their check.</summary>
    Search,

    /// <summary>Attributes matching findings to the known issue, without changing the history.</summary>
    Excuse,
}
