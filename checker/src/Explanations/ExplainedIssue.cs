using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A known issue, as far as <see cref="SecondCheck"/> needs it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Label">What its causes are labelled with.</param>
/// <param name="Explains">The evidence that it explains.</param>
public sealed record ExplainedIssue(string Id, string Label, ImmutableArray<IssueExplanation> Explains)
{
    /// <summary>What the bug is, for people.</summary>
    public string? Summary { get; init; }

    /// <summary>Whether the run avoided it or worked around it, so that it must not show.</summary>
    public bool IsAvoided { get; init; }

    /// <summary>Whether the run is its scenario. Its triggers are then counted even if nothing went wrong.</summary>
    public bool IsProvoked { get; init; }

    /// <summary>What counts as a trigger in its scenario; null for the triggers of its explanations.</summary>
    public IssueTry? Try { get; init; }

    /// <summary>The checkers that it quarantines in this run.</summary>
    public ImmutableArray<string> Quarantines { get; init; } = [];
}
