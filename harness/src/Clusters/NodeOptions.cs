using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>Arguments and variables that only some nodes get.</summary>
/// <param name="Nodes">The ids of the affected nodes; empty for all.</param>
internal sealed record NodeOptions(
    ImmutableArray<string> Nodes, ImmutableArray<string> Arguments, ImmutableSortedDictionary<string, string> Variables);
