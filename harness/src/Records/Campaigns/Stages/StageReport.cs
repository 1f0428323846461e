using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>A stage's contribution to its campaign's verdict and reports.</summary>
/// <param name="Name">The JUnit suite name.</param>
internal sealed record StageReport(string Name, ImmutableArray<StageCheck> Checks)
{
    public Verdict Verdict => Checks.Max(check => check.Verdict) ?? Verdict.Valid;

    /// <summary>The stage's part of the campaign headline, or null.</summary>
    public string? Clause { get; init; }

    /// <summary>Names a failure that no approval can accept, or harm that is not ruled out; null for none.</summary>
    public string? Harm { get; init; }

    /// <summary>One line for the report's overview, or null.</summary>
    public string? Summary { get; init; }

    /// <summary>Further lines for the overview, on what was measured.</summary>
    public IEnumerable<string> Figures { get; init; } = [];

    public IEnumerable<string> Overview => Summary is null ? Figures : Figures.Prepend(Summary);

    /// <summary>The stage's failed and inconclusive items.</summary>
    public IEnumerable<ReportItem> Problems
    {
        get => field ?? Checks.Where(check => check.Verdict > Verdict.Valid)
            .Select(check => ReportItem.Problem(check.Verdict!.Value, check.Message));
        init;
    }

    /// <summary>The stage's sections in the HTML, Markdown and text reports.</summary>
    public IEnumerable<ReportSection> Sections { get; init; } = [];

    /// <summary>The stage's fields in <c>verdict.json</c>. Nulls are omitted.</summary>
    public IEnumerable<(string Name, object? Value)> Fields { get; init; } = [];
}
