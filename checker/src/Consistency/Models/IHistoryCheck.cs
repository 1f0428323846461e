using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// A check of one history, which receives the events in order and then returns one verdict. Not thread-safe.
/// </summary>
public interface IHistoryCheck
{
    /// <exception cref="MalformedHistoryException">The events so far do not form a valid history.</exception>
    void Add(Operation operation);

    /// <summary>
    /// The partial result to use if <see cref="Decide"/> does not finish, or null. Another thread reads it.
    /// </summary>
    CheckReport? Found => null;

    /// <param name="limits">
    /// The limits at which the verdict becomes <c>unknown</c>, excluding the history's own memory.
    /// </param>
    CheckReport Decide(SearchLimits limits, CancellationToken cancellationToken);
}
