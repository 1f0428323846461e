using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A run in a line: what was run, when, and what came of it.</summary>
public sealed record RunOutline
{
    /// <summary>Its folder in the store that it was made in, <c>&lt;name&gt;/&lt;time&gt;</c>.</summary>
    public required string Folder { get; init; }

    public required DateTimeOffset Started { get; init; }

    /// <summary>How long it took, in seconds, without its judgement.</summary>
    public required double Seconds { get; init; }

    public required ulong Seed { get; init; }

    public required string Workload { get; init; }

    /// <summary>Null for a random plan.</summary>
    public string? Scenario { get; init; }

    /// <summary>The defect that was planted; null for none.</summary>
    public string? Defect { get; init; }

    /// <summary>How the nodes were started: <c>docker</c> or <c>process</c>; null where the run does not tell.</summary>
    public string? Driver { get; init; }

    /// <summary>The commit of the node under test; null where nobody knows.</summary>
    public string? Commit { get; init; }

    public required int Nodes { get; init; }

    public required Verdict Verdict { get; init; }

    public ImmutableArray<CauseOutline> Causes { get; init; } = [];

    /// <summary>The verdict of its exit code, which differs from the checkers' if known issues were accepted.</summary>
    public Verdict Outcome => RecordedOutcome ?? Verdict;

    /// <summary>Null if an earlier release archived the run.</summary>
    internal Verdict? RecordedOutcome { get; init; }
}
