using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.KnownIssues;

/// <summary>The instructions with which the <c>repro</c> command reproduces a bug.</summary>
internal sealed record IssueReproduction
{
    /// <summary>
    /// The request file, scenario file or built-in scenario that reproduces the bug; null to use the known issue's own
    /// scenario.
    /// </summary>
    public string? Run { get; init; }

    /// <summary>The number of scenario runs that must pass; null to use <c>KnownIssue.Tries</c>.</summary>
    public int? Runs { get; init; }

    /// <summary>
    /// Additional built-in scenarios that a fix must pass, for example to show that a startup check still works.
    /// </summary>
    public ImmutableArray<string> MustPass { get; init; } = [];

    /// <summary>How often this reproduced the bug on a real build; null if it never has.</summary>
    public string? Seen { get; init; }

    /// <summary>Manual reproduction steps, if the suite cannot automate them.</summary>
    public string? ByHand { get; init; }
}
