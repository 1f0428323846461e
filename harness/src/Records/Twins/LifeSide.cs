using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>What one build showed after a step of a life.</summary>
/// <param name="Facts">The observations by field, such as <c>status</c>, <c>answer</c> or <c>violations</c>.</param>
internal sealed record LifeSide(
    ImmutableArray<NodeKeys> Nodes, ImmutableSortedDictionary<string, ImmutableArray<string>> Facts);
