using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Explanations;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>A minimized counterexample showing that a key is not linearizable.</summary>
internal sealed record Proof
{
    /// <summary>The key's full history, before minimization.</summary>
    public required Partition Whole { get; init; }

    /// <summary>
    /// A small set of calls that has no linearization, plus the writes of the values that they observed.
    /// </summary>
    public required Partition Core { get; init; }

    /// <summary>The call table ids of the calls that are essential to the proof.</summary>
    public required ImmutableHashSet<int> Needed { get; init; }

    /// <summary>The index in <c>Core</c> of the call whose completion exposes the violation.</summary>
    public required int Culprit { get; init; }

    /// <summary>The number of calls on the key that completed before the violating call.</summary>
    public required int CompletedBefore { get; init; }

    /// <summary>The total number of successful calls on the key.</summary>
    public required int Completed { get; init; }

    /// <summary>Whether the history is proven linearizable up to just before the violating call completes.</summary>
    public required bool IsFirst { get; init; }

    /// <summary>
    /// A linearization of the counterexample without its violating call. Null if none was found, as when other calls
    /// observed that call's effect.
    /// </summary>
    public PlacedOrder? Order { get; init; }

    /// <summary>The counterexample's calls, without the violating one. <see cref="Order"/> indexes into them.</summary>
    public required Partition Before { get; init; }

    public required CallNames Names { get; init; }

    /// <summary>The steps that explain why the counterexample has no linearization.</summary>
    public required IReadOnlyList<Reason> Reasons { get; init; }

    /// <summary>The finding kind, used for grouping.</summary>
    public required string Kind { get; init; }

    /// <summary>
    /// The violation as reported by a polynomial-time check. Null if there is none, or it involves calls that the proof
    /// does not need.
    /// </summary>
    public required Finding? Pattern { get; init; }
}
