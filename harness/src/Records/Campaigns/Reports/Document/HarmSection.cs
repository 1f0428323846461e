using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>
/// Builds the report section on whether data can be lost or exposed, with the worst new and known bugs.
/// </summary>
internal static class HarmSection
{
    private static readonly (Harm Harm, string Risk, int Named)[] Risks =
    [
        (Harm.LosesData, "Acknowledged writes can be lost", 3),
        (Harm.ExposesData, "Data can be exposed", 3),
        (Harm.StopsNodes, "Nodes or their writes can stop", 1),
    ];

    public static ReportSection Describe(CampaignResult result)
    {
        var (listed, unconfirmed) = (result.Campaign.Confirmed, result.Campaign.Unconfirmed.Length);
        var unlisted =
            from found in CampaignCause.Of(result)
            where !CauseIdentity.IsCovered(found.Cause)
            let item = new ReportItem("found", ShortText.Of(found.Cause.What), Tone.Bad)
            select (Harm: HarmOrder.HarmOf(found.Cause, listed), Item: item);
        var known =
            from issue in HarmOrder.Rank(listed)
            let item = new ReportItem(issue.Id, ShortText.Of(issue.Summary ?? "No summary."), Tone.Warning)
            select (Harm: issue.MainHarm, Item: item with { Issues = [issue.Id] });
        var bugs = unlisted.Concat(known).ToLookup(bug => bug.Harm, bug => bug.Item);
        var harms = unlisted.Select(bug => bug.Harm).Concat(listed.SelectMany(issue => issue.AllHarms)).ToList();
        var sentences =
            from risk in Risks
            where harms.Contains(risk.Harm)
            select $" {risk.Risk} ({CampaignHeadline.Plural(harms.Count(harm => harm == risk.Harm), "bug")}).";

        // One new cause of each harm leaves room for the listed ones. All have their own section.
        var items =
            from risk in Risks
            from item in bugs[risk.Harm].DistinctBy(one => one.Label, StringComparer.Ordinal).Take(risk.Named)
            select item with { Label = $"{item.Label}: {HarmOrder.Describe(risk.Harm)}" };
        return new("harm", "Can data be lost or exposed?", [.. items])
        {
            Lead = (harms.Exists(harm => harm <= Harm.ExposesData) ? "Yes." : "No such bug is confirmed or was found.")
                + string.Concat(sentences)
                + (unconfirmed == 0 ? "" : $" Not counted: {CampaignHeadline.Plural(unconfirmed, "unconfirmed bug")}."),
        };
    }
}
