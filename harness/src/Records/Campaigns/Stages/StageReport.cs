using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>What a stage adds to the verdict and the reports of its campaign.</summary>
/// <param name="Name">Its JUnit suite.</param>
internal sealed record StageReport(string Name, ImmutableArray<StageCheck> Checks)
{
    public Verdict Verdict => Checks.Max(check => check.Verdict) ?? Verdict.Valid;

    /// <summary>Its part of the headline; null for none.</summary>
    public string? Clause { get; init; }

    /// <summary>One line for the first screen; null for none.</summary>
    public string? Summary { get; init; }

    /// <summary>What failed or has no result, each under its own name.</summary>
    public IEnumerable<ReportItem> Problems
    {
        get => field ?? Checks.Where(check => check.Verdict > Verdict.Valid)
            .Select(check => ReportItem.Problem(check.Verdict!.Value, check.Message));
        init;
    }

    /// <summary>Its details in the page and in Markdown.</summary>
    public IEnumerable<ReportSection> Sections { get; init; } = [];

    /// <summary>Its details in <c>summary.txt</c>.</summary>
    public IEnumerable<(string Title, List<string> Lines)> Lists { get; init; } = [];

    /// <summary>Its fields of <c>verdict.json</c>. Null values are left out.</summary>
    public IEnumerable<(string Name, object? Value)> Fields { get; init; } = [];
}
