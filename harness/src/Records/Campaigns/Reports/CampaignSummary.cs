using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A campaign for a person at a terminal: the verdict, each cause with the command that shows it again, and what the verdict lacks.</summary>
public static class CampaignSummary
{
    public static string Of(CampaignResult result)
    {
        var text = new StringBuilder().AppendLine(CampaignHeadline.Of(result));
        var number = 0;
        foreach (var cause in CampaignCause.Of(result))
        {
            text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"{++number}. {cause.Title}").AppendLine(CultureInfo.InvariantCulture, $"   {cause.Evidence}");
            text.AppendLine(CultureInfo.InvariantCulture, $"   again: {cause.Quickest.Run.Command}").AppendLine(CultureInfo.InvariantCulture, $"   run:   {cause.Quickest.Entry.Folder}");
        }

        Append(text, "Not decided", result.Final.Where(outcome => outcome.Verdict == Verdict.Unknown).SelectMany(outcome => Lines(outcome)));
        Append(text, "Not reached", result.Left.Select(run => run.Id));
        Append(text, "Not tested", GapText.Lines(result));
        Append(text, "Waivers", result.Campaign.Waivers.Names);
        Append(text, "Repeated", OutcomeText.Repeats(result));
        Append(text, "Known issues that no longer show", result.Mended.Select(issue => $"{issue}"));
        Append(text, "Not possible on this machine", result.Campaign.Impossible);
        return text.ToString();
    }

    private static string[] Lines(CampaignOutcome outcome) => [$"{outcome.Run.Id}: {OutcomeText.Reason(outcome)}", $"  again: {outcome.Run.Command}"];

    private static void Append(StringBuilder text, string title, IEnumerable<string> lines)
    {
        var all = lines.ToList();
        if (all.Count == 0)
            return;
        text.AppendLine().AppendLine(title);
        all.ForEach(line => text.Append("  ").AppendLine(line));
    }
}
