using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The description of a known bug that <see cref="SecondCheck"/> uses to attribute findings to it.</summary>
/// <param name="Label">What its causes are labelled with.</param>
/// <param name="Explains">The evidence that it explains.</param>
public sealed record ExplainedIssue(string Id, string Label, ImmutableArray<IssueExplanation> Explains)
{
    public string? Summary { get; init; }

    /// <summary>Whether the run avoided or worked around the bug, so that it is not expected to occur.</summary>
    public bool IsAvoided { get; init; }

    /// <summary>
    /// Whether the run is this issue's reproduction scenario, in which triggers are counted even without a violation.
    /// </summary>
    public bool IsProvoked { get; init; }

    /// <summary>
    /// Defines one reproduction attempt in the issue's scenario. If null, its explanations' triggers are counted.
    /// </summary>
    public IssueTry? Try { get; init; }

    /// <summary>The checkers that are quarantined in this run because of the issue.</summary>
    public ImmutableArray<string> Quarantines { get; init; } = [];
}
