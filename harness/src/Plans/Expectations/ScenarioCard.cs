using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Expectations;

/// <summary>
/// The scenario metadata stored in a plan, so that its run can be checked without the scenario's definition.
/// </summary>
/// <param name="Name">The name accepted by <c>elastickv-jepsen scenario</c>.</param>
/// <param name="Ids">The ids of the hazards and defects that it can expose (spec §14).</param>
/// <param name="Expectations">The correct behaviours. Each checker's result counts for the first that names it.</param>
internal sealed record ScenarioCard(string Name, ImmutableArray<string> Ids, ImmutableArray<Expectation> Expectations)
{
    /// <summary>Whether the verdict is unknown if a step that should overlap another starts too late.</summary>
    public bool RequiresOverlaps { get; init; }

    /// <summary>Checks whether any expectation depends on the checker.</summary>
    public bool Expects(string checker) => Expectations.Any(expectation => expectation.Checkers.Contains(checker));
}
