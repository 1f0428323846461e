using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>The description of a known bug that <see cref="SecondCheck"/> uses to attribute findings to it.</summary>
/// <param name="Label">What its causes are labelled with.</param>
/// <param name="Explains">The evidence that it explains.</param>
internal sealed record ExplainedIssue(string Id, string Label, ImmutableArray<IssueExplanation> Explains)
{
    public string? Summary { get; init; }

    /// <summary>Whether the run avoided or worked around the bug, so that it is not expected to occur.</summary>
    public bool IsAvoided { get; init; }

    /// <summary>
    /// Whether this run is meant to reproduce the issue. Events that can trigger the bug are then counted even without
    /// a violation.
    /// </summary>
    public bool IsProvoked { get; init; }

    /// <summary>
    /// Defines what counts as one attempt to reproduce the bug. If null, each event that can trigger the bug counts.
    /// </summary>
    public IssueTry? Try { get; init; }
}
