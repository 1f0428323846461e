using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>A sequential specification of an object. Implementations must be stateless and thread-safe.</summary>
/// <typeparam name="TState">
/// An immutable state. States are equal if no later operation can distinguish them.
/// </typeparam>
public interface IModel<TState>
    where TState : notnull, IEquatable<TState>
{
    /// <summary>A short identifier, such as <c>register</c>.</summary>
    string Name { get; }

    TState Initial { get; }

    /// <summary>Applies a call to a state. Returns false if the call or its result is illegal there.</summary>
    bool Step(TState state, in Call call, out TState next);

    /// <summary>Checks whether a call leaves every state unchanged. Returns false for unsupported calls.</summary>
    bool IsReadOnly(in Call call);

    /// <summary>
    /// Checks whether a completed, supported call reveals anything about the prior state. A history without such calls
    /// is inconclusive.
    /// </summary>
    bool IsObservation(in Call call);

    /// <summary>Checks whether the model supports the call's function and the shape of its value.</summary>
    bool Accepts(in Call call);

    /// <summary>Estimates the bytes of a state that are not shared with its predecessor.</summary>
    long BytesOf(TState state) => 64;
}
