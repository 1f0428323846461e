using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>A model that lets the search prune states that can never match a later observation.</summary>
internal interface ILookahead<TState>
{
    /// <summary>
    /// Checks whether the observing call's result is possible in this state, or after further calls that do not
    /// overwrite the state (see <see cref="Resets"/>).
    /// </summary>
    bool LeadsTo(TState state, in Call observation);

    /// <summary>
    /// Checks whether a call replaces the state with one from which <c>observation</c> is possible. The new state must
    /// not depend on the old one, because the search merges all states that can match no observation.
    /// </summary>
    bool Resets(in Call call, in Call observation);
}
