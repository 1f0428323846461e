using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>
/// A model whose writes each change one part of the state. The search postpones an indeterminate write until a call
/// needs it, and so does not try every subset of them.
/// </summary>
internal interface IHasParts<in TState>
{
    /// <summary>Checks whether a completed call may depend on a write to this state just before it.</summary>
    bool MayNeed(TState state, in Call call, in Call write);
}
