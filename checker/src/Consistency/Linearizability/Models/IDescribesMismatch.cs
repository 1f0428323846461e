using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>A model that can say why it rejects a call.</summary>
internal interface IDescribesMismatch<in TState>
{
    /// <summary>Null if the call is possible in this state.</summary>
    Mismatch? Describe(TState state, in Call call);
}
