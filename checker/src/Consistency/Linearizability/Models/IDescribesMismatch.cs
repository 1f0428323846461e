using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>A model that can explain why it rejects a call.</summary>
internal interface IDescribesMismatch<in TState>
{
    /// <summary>Describes why a call is illegal in a state, or returns null if it is legal.</summary>
    Mismatch? Describe(TState state, in Call call);
}
