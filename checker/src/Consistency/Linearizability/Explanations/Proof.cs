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

    /// <summary>The index in the core of the call whose completion exposes the violation.</summary>
    public required int Culprit { get; init; }

    /// <summary>The number of completions on the key before that of the violating call.</summary>
    public required int CompletedBefore { get; init; }

    /// <summary>The total number of successful calls on the key.</summary>
    public required int Completed { get; init; }

    /// <summary>Whether the prefix before the violating completion is proven linearizable.</summary>
    public required bool IsFirst { get; init; }

    /// <summary>
    /// A linearization of the core without the violating call; null if none was found, as when other calls observed its
    /// effect.
    /// </summary>
    public PlacedOrder? Order { get; init; }

    /// <summary>The core without the violating call. <see cref="Order"/> indexes into this partition.</summary>
    public required Partition Before { get; init; }

    public required CallNames Names { get; init; }

    /// <summary>The proof steps that explain why the core has no linearization.</summary>
    public required IReadOnlyList<Reason> Reasons { get; init; }

    /// <summary>The finding kind, used for grouping.</summary>
    public required string Kind { get; init; }

    /// <summary>
    /// The finding of a polynomial-time check, if it involves only the calls essential to the proof; otherwise null.
    /// </summary>
    public required Finding? Pattern { get; init; }
}
