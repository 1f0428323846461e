using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>How the command <c>repro</c> provokes a bug.</summary>
internal sealed record IssueReproduction
{
    /// <summary>A request file, a scenario file or a built-in scenario; null for the entry's scenario.</summary>
    public string? Run { get; init; }

    /// <summary>How many runs of the scenario must pass; null to count the entry's tries.</summary>
    public int? Runs { get; init; }

    /// <summary>More built-in scenarios that a fix must pass, such as those that a guard must still refuse.</summary>
    public ImmutableArray<string> MustPass { get; init; } = [];

    /// <summary>How often it showed the bug on a real build; null if it never has.</summary>
    public string? Seen { get; init; }

    /// <summary>The steps, if the suite cannot take them.</summary>
    public string? ByHand { get; init; }
}
