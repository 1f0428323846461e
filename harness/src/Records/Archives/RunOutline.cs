using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>A summary of a run's configuration, start time and result.</summary>
internal sealed record RunOutline
{
    /// <summary>The run's folder in its original store, as <c>NAME/TIME</c>.</summary>
    public required string Folder { get; init; }

    public required DateTimeOffset Started { get; init; }

    /// <summary>The run's duration, excluding the checks.</summary>
    public required double Seconds { get; init; }

    public required ulong Seed { get; init; }

    public required string Workload { get; init; }

    /// <summary>The scenario's name; null for a random plan.</summary>
    public string? Scenario { get; init; }

    /// <summary>The defect that was planted; null for none.</summary>
    public string? Defect { get; init; }

    /// <summary>The driver, <c>docker</c> or <c>process</c>; null if not recorded.</summary>
    public string? Driver { get; init; }

    /// <summary>The commit of the build under test; null if unknown.</summary>
    public string? Commit { get; init; }

    /// <inheritdoc cref="ArchivedBuild.Program"/>
    public string Program { get; init; } = "";

    /// <summary>The digest of the binary or image; null if unknown.</summary>
    public string? Digest { get; init; }

    public ArchivedBuild Build => new(Program, Commit, Digest);

    public required int Nodes { get; init; }

    public required Verdict Verdict { get; init; }

    public ImmutableArray<CauseOutline> Causes { get; init; } = [];

    /// <summary>
    /// The verdict reflected in the exit code. It differs from the checkers' if known issues were accepted.
    /// </summary>
    public Verdict Outcome => RecordedOutcome ?? Verdict;

    /// <summary>The outcome stored in the archive; null if an earlier release archived the run.</summary>
    internal Verdict? RecordedOutcome { get; init; }
}
