using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>A part of a campaign's report. One without a lead or items is left out.</summary>
internal sealed record ReportSection(string Id, string Title, ImmutableArray<ReportItem> Items)
{
    /// <summary>A paragraph before the items.</summary>
    public string? Lead { get; init; }

    public bool IsFolded { get; init; }

    public bool IsEmpty => Lead is null && Items.IsEmpty;

    public static ReportSection Of((string Title, List<string> Lines) list) => new(
        list.Title.ToLowerInvariant().Replace(' ', '-'),
        list.Title,
        [.. list.Lines.Select(line => new ReportItem("", line))]);
}
