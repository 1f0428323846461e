using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Plans.Expectations;

/// <summary>What a plan says about the scenario that it carries out, so that its run can be judged without knowing any scenario.</summary>
/// <param name="Name">As <c>elastickv-jepsen scenario</c> takes it.</param>
/// <param name="Ids">The hazards and defects that it can show, as the specification numbers them (§14).</param>
/// <param name="Expectations">What a sound node does; a checker speaks for the first that names it.</param>
public sealed record ScenarioCard(string Name, ImmutableArray<string> Ids, ImmutableArray<Expectation> Expectations)
{
    /// <summary>Whether a run is unknown if a step that was to begin during another came too late.</summary>
    public bool RequiresOverlaps { get; init; }

    /// <summary>Whether a checker must be asked.</summary>
    public bool Expects(string checker) => Expectations.Any(expectation => expectation.Checkers.Contains(checker));
}
