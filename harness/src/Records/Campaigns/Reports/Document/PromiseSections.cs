using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

internal static class PromiseSections
{
    /// <summary>The maximum number of known issues to summarize in a guarantee's row before listing only ids.</summary>
    private const int MaxDescribed = 2;

    public static ReportSection Unchecked { get; } = new(
        "unchecked",
        PromiseCatalogue.UncheckedTitle,
        [.. PromiseCatalogue.Unchecked.Select(line => new ReportItem("", line))]);

    public static IEnumerable<ReportSection> List(Campaign campaign, ImmutableArray<PromiseRow> rows)
    {
        var open = rows.Where(row => !row.IsKept).ToLookup(
            row => row.Status != PromiseStatus.Unsupported || campaign.RequiredPromises.Contains(row.Promise.Id));
        var limited = rows.Where(row => row.Status == PromiseStatus.Limited);
        return
        [
            Create("promises", "Promises that are not kept", open[true]) with
            {
                Lead = rows.All(row => row.IsKept)
                    ? "None."
                    : "A promise of the design is kept only if runs tested it without help from the suite, and no "
                        + "known issue breaks it. A cutover turns encryption on. A sidecar is a node's file of data "
                        + "keys, which the key encryption key (KEK) protects.",
            },
            Fold("other-promises", "about features that this build lacks", [.. open[false]]),
            Create("limits", "Promises kept with a limit", limited),
            Fold("kept", "kept in full", [.. rows.Where(row => row.Status == PromiseStatus.Kept)]),
        ];

        ReportSection Create(string id, string title, IEnumerable<PromiseRow> some) =>
            new(id, title, [.. some.Select(row => Describe(row, campaign))]);

        ReportSection Fold(string id, string what, List<PromiseRow> some) =>
            Create(id, $"{CampaignHeadline.Plural(some.Count, "promise")} {what}", some) with { IsFolded = true };
    }

    public static string Count(ImmutableArray<PromiseRow> rows) =>
        string.Join(", ", rows.CountBy(row => row.Label).Select(same => $"{same.Value} {same.Key}"));

    public static Tone ChooseTone(PromiseRow row) => row.Status switch
    {
        PromiseStatus.Broken => Tone.Bad,
        PromiseStatus.Known => Tone.Warning,
        _ => row.IsKept ? Tone.Good : Tone.Plain,
    };

    public static ReportItem Describe(PromiseRow row, Campaign campaign)
    {
        var promise = row.Promise;
        var context = row switch
        {
            { Status: PromiseStatus.Broken } => $"Promised: {promise.Text} At worst: {promise.Risk}",
            { IsBroken: true } => $"Promised: {promise.Text}",
            { IsKept: false } => $"If it does not hold: {promise.Risk}",
            _ => null,
        };
        var meaning = $"{context}{(promise.Limit is null ? "" : $" Limit: {promise.Limit}")}".Trim();
        var label = row.Label + (campaign.RequiredPromises.Contains(promise.Id) ? ", required" : "");

        // A reader who skims must not take a broken promise for a fact.
        var text = row is { Status: PromiseStatus.Broken, Why: { } found } ? ShortText.Of(found)
            : row.IsBroken ? promise.Risk : promise.Text;
        return new ReportItem(label, text, ChooseTone(row))
        {
            Id = promise.Id,
            Issues = row.Issues,
            Meaning = meaning.Length == 0 ? null : meaning,
            Notes = [.. ListReasons(row, campaign), string.Join(" · ", ListSources(row))],
        };
    }

    private static IEnumerable<string> ListReasons(PromiseRow row, Campaign campaign)
    {
        if (row is { IsBroken: false, Why: { } why })
            yield return ShortText.Of(why);
        foreach (var id in row.Issues.Length <= MaxDescribed ? row.Issues : [])
            yield return $"{id}: {campaign.KnownIssues.FirstOrDefault(one => one.Id == id)?.Summary ?? "known issue"}";
    }

    private static IEnumerable<string> ListSources(PromiseRow row)
    {
        yield return $"{row.Promise.Id}, {row.Promise.Section}";
        if (row.Issues.Length > MaxDescribed)
            yield return $"known issues {string.Join(", ", row.Issues)}";
        var runs = CampaignHeadline.Plural(row.Runs.Length, "run");
        if (row.Runs is [var first, ..] && (row.IsKept || row.IsBroken))
            yield return row.IsKept ? $"checked in {runs}" : $"seen in {runs} ({first.Run.Name})";
        if (row is { IsKept: true, Discounted: > 0 })
            yield return $"{row.Discounted} more not counted, because the suite intervened";
    }
}
