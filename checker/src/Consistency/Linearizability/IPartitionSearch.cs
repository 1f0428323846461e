using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability;

/// <summary>
/// A resumable search for a linearization of one partition, so that several searches can be time-sliced.
/// </summary>
internal interface IPartitionSearch : IDisposable
{
    /// <summary>
    /// Resumes the search. Returns <c>unknown</c> if the time slice or the memory ran out: see <see cref="IsOver"/>.
    /// </summary>
    PartitionOutcome Continue(SearchBudget turn);

    /// <summary>Whether the search has ended, so that resuming it cannot change the outcome.</summary>
    bool IsOver { get; }
}
