using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>The format-independent content of a campaign's <c>report.html</c> and <c>summary.md</c>.</summary>
internal sealed class CampaignDocument(CampaignResult result)
{
    /// <summary>The maximum number of required guarantees to spell out before showing only a count.</summary>
    private const int MaxRequired = 3;

    public Campaign Campaign => result.Campaign;

    public ImmutableArray<PromiseRow> Promises { get; } = PromiseRow.ListAll(result);

    public string Headline { get; } = CampaignHeadline.Of(result);

    public ReleaseAdvice Advice => field ??= ReleaseAdvice.Create(result, Promises);

    public ReportSection Tested =>
        new("tested", "What was tested", [.. ListFacts().Select(fact => new ReportItem(fact.Label, fact.Value))]);

    public ReportSection Harms => HarmSection.Describe(result);

    public ReportSection Disk => StolenDisk.Describe(result, Promises);

    /// <summary>Returns the non-empty sections that follow the overview.</summary>
    public List<ReportSection> ListDetails()
    {
        var gaps = result.Gaps;
        var waived = gaps.Where(gap => gap.IsWaived).Select(Describe).ToImmutableArray();
        List<ReportSection> sections =
        [
            .. PromiseSections.List(Campaign, Promises),
            .. BugSections.List(result),
            FixedBugSection.Describe(result),
            .. TwinSections.List(result.Twins),
            DescribeCost(result.Cost),
            .. SummarySections.ListChanges(result, isBrief: true).Select(Describe),
            new("untested", "Not tested", [.. gaps.Where(gap => !gap.IsWaived).Select(Describe)])
            {
                Lead = GapText.Remedy(Campaign, gaps) ?? "The verdict says nothing about the following.",
            },
            new("waived", $"Not tested, as a waiver or a known issue allows ({waived.Length})", waived)
            {
                IsFolded = true,
            },
            LoadSection.Describe(result),
            LoadSection.DescribeShares(result),
            PromiseSections.Unchecked with { IsFolded = true },
            .. SummarySections.ListMissing(result, isPortable: true).Select(Describe),
            .. SummarySections.ListNotes(result).Select(list => Describe(list) with { IsFolded = true }),
        ];
        return sections.FindAll(section => !section.IsEmpty);
    }

    private IEnumerable<(string Label, string Value)> ListFacts()
    {
        foreach (var fact in Campaign.Tested.Facts)
            yield return fact;
        var options = Campaign.Runs.Select(run => run.Plan.Settings.Tuning)
            .Select(node => node.ExtraVariables.Select(pair => $"{pair.Key}={pair.Value}").Concat(node.ExtraArguments))
            .ToList();
        var shared = options.FirstOrDefault([]).Where(option => options.TrueForAll(run => run.Contains(option)));
        if (string.Join(' ', shared) is { Length: > 0 } text)
            yield return ("Node options", ShortText.Of(text));
        if (!Campaign.LaterLists.IsEmpty)
            yield return ("Newer list", $"{string.Join(", ", Campaign.LaterLists)}, applied to the promises only");
        if (Campaign.RequiredPromises.Length is > MaxRequired and var count)
            yield return ("Required", CampaignHeadline.Plural(count, "promise"));
        else if (Promises.RemoveAll(row => !Campaign.RequiredPromises.Contains(row.Promise.Id)) is [_, ..] required)
            yield return ("Required", string.Join(' ', required.Select(row => row.Promise.Text)));
    }

    private static ReportSection Describe((string Title, List<string> Lines) list) => new(
        list.Title.ToLowerInvariant().Replace(' ', '-'),
        list.Title,
        [.. list.Lines.Select(line => new ReportItem("", line))]);

    private static ReportItem Describe(CampaignGap gap) => new(
        UntestedSection.Word(gap.Item.Reason),
        $"{gap.Item.Name}: {ShortText.Of(gap.Item.Why)}",
        gap.IsWaived ? Tone.Plain : Tone.Warning);

    private static ReportSection DescribeCost(CostReport? cost)
    {
        var items =
            from ratio in cost?.Ratios ?? []
            orderby ratio.Status descending
            select ratio.Status switch
            {
                BudgetStatus.Exceeded => new ReportItem("over budget", $"{ratio}", Tone.Bad),
                BudgetStatus.Unresolved => new ReportItem("unknown", $"{ratio}", Tone.Warning),
                BudgetStatus.Kept => new ReportItem("within budget", $"{ratio}", Tone.Good),
                _ => new ReportItem("no budget", $"{ratio}"),
            };
        var compared = cost?.Baseline == CostReport.Clear ? "encrypted to cleartext" : "this build to its base";
        return new ReportSection("cost", "Cost", [.. items])
        {
            Lead = cost is { Failure: null }
                ? $"Ratios of {compared}, with 95% confidence intervals. One that includes its budget is unknown."
                : $"Not measured: {cost?.Failure ?? "this campaign has no measurement"}.",
        };
    }
}
