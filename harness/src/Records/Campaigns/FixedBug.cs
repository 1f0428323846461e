using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>The regression test result for a bug that is marked as fixed.</summary>
/// <param name="Id">The known-issue id.</param>
/// <param name="Reason">A clause that explains the verdict.</param>
internal sealed record FixedBug(string Id, string Reason)
{
    private const string Returned = "a bug that was fixed is back";

    /// <summary>The test's verdict: invalid if the bug has regressed, and null if it was not tested.</summary>
    public Verdict? Verdict { get; init; }

    /// <summary>Whether the test met a wrong reply, exit or violation that is not the bug's own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOtherFailure { get; init; }

    /// <summary>The scenario that tests the bug; null if a request file does, or nothing.</summary>
    public string? Scenario { get; init; }

    public ImmutableArray<string> Source { get; init; } = [];

    /// <summary>The requests and replies that went wrong.</summary>
    public ImmutableArray<string> Details { get; init; } = [];

    /// <summary>The command that repeats the test.</summary>
    public string? Replay { get; init; }

    internal bool Fails => Verdict > Checker.Verdicts.Verdict.Valid;

    internal string Title => Verdict switch
    {
        null => $"{Id} was not tested",
        Checker.Verdicts.Verdict.Valid when IsPlainFile => $"{Id} passed",
        Checker.Verdicts.Verdict.Invalid when IsPlainFile => $"{Id} failed",
        _ when IsPlainFile => $"{Id} has no result",
        Checker.Verdicts.Verdict.Valid => $"{Id} did not come back",
        Checker.Verdicts.Verdict.Invalid when IsOtherFailure => $"the test of the fixed bug {Id} failed",
        Checker.Verdicts.Verdict.Invalid => $"{Id} is back",
        _ => $"the test of the fixed bug {Id} has no result",
    };

    private bool IsPlainFile => Id.EndsWith(".txt", StringComparison.OrdinalIgnoreCase);

    /// <summary>Formats the result. For a failure, adds source locations and the replay command.</summary>
    public IEnumerable<string> ListLines() =>
        Fails ? ItemText.FormatWhole($"{Title}: {Reason}", DescribeProblem()) : [$"{Title}: {Reason}"];

    internal ReportItem DescribeProblem() => ReportItem.Problem(Verdict!.Value, $"{Title}: {Reason}") with
    {
        Steps = Details,
        Notes = [.. Source.Select(place => $"look at: {GoCheckout.Locate(place)}")],
        Command = Replay,
        Next = Verdict == Checker.Verdicts.Verdict.Invalid
            ? new($"Fix the code: {(IsOtherFailure ? Title : Returned)}. To see it again:", Replay)
            : null,
    };
}
