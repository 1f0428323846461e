using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>A valid linearization and the model state that it ends in.</summary>
/// <param name="Calls">The calls of a partition, by number; indeterminate ones only where they were needed.</param>
/// <param name="State">The final state, formatted for display.</param>
internal sealed record PlacedOrder(ImmutableArray<int> Calls, string State);
