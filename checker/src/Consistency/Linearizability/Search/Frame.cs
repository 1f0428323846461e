namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>A search stack entry: one linearized call and the data needed to backtrack over it.</summary>
/// <param name="Place">Its slot in <see cref="OptionalCalls"/>, or -1 for a successful call.</param>
/// <param name="IsForced">Whether the call was linearized eagerly, with no alternative to try.</param>
/// <param name="State">The state before.</param>
/// <param name="Obligation">The obligation before.</param>
/// <param name="Calls">The fingerprint of the previously linearized calls.</param>
internal readonly record struct Frame(int Call, int Place, bool IsForced, int State, int Obligation, UInt128 Calls);
