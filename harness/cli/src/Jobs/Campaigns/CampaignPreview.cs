using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Formats a campaign's planned runs, stages and estimated duration.</summary>
internal static class CampaignPreview
{
    /// <param name="isStored">Whether the times count on the base's stored answers.</param>
    public static string Summarize(CampaignOrder order, List<StageTime> stages, bool isStored)
    {
        var total = StageTimes.Sum(stages).TotalMinutes;
        var minutes = (total < 10 ? Math.Ceiling(2 * total) / 2 : Math.Ceiling(total))
            .ToString(CultureInfo.InvariantCulture);
        var jobs = order.Jobs > 1 ? $", up to {order.Jobs} at a time" : "";
        var deadline = SortingTime.FindDeadline(order);
        var budget = deadline == Timeout.InfiniteTimeSpan
            ? ""
            : string.Create(CultureInfo.InvariantCulture, $", and at most {deadline.TotalMinutes:0.#} min");
        var stored = isStored ? "; the base's answers are stored" : "";
        var shard = order.Shard.Count == 1 ? "" : $", shard {order.Shard}";
        var spare = order.Campaign.Runs.Count(run => run.IsSpare);
        var size = order.Campaign.FillsBudget ? $"as many runs as fit{jobs}"
            : order.Kind.SweepsAllPoints ? $"a survey, then kills at the disk calls that it executes{jobs}"
            : TextLayout.Count(order.Campaign.Runs.Length - spare, "run")
                + (spare > 0 ? $" and up to {spare} more in idle time" : jobs);
        List<string> lines =
        [
            CampaignQuestion.Of(order.Campaign).Text,
            $"campaign {order.Campaign.Name}{shard}: {size}, about {minutes} min in all{budget}{stored}",
            .. order.Subjects.Select(subject => $"{subject.Driver}"),
        ];
        if (!order.Added.IsEmpty)
            lines.Add($"added for known bugs, unless \"known-scenarios\" is false: {string.Join(", ", order.Added)}");
        lines.AddRange(IssueScenarios.DescribeMissing(order.Campaign, order.AllRuns));
        return string.Join('\n', lines.Select(PrintableText.Of));
    }

    /// <summary>The output of <c>--dry-run</c>.</summary>
    public static string ListRuns(CampaignOrder order, List<ICampaignStage> stages) => string.Join('\n',
    [
        Summarize(order, new StageTimes(order, stages).Expect([]), isStored: false),
        $"stages: {string.Join(", ", stages.Select(stage => stage.Name))}",
        .. ListPlanned(order),
        .. order.Campaign.Skipped.Select(one => PrintableText.Of($"  not here: {one.Run.Id}: {one.Reason.Why}")),
        "No node was started. A real campaign first asks the build what it supports, which can change the runs.",
    ]);

    /// <summary>A nightly plans far more runs than fit, so those beyond its budget are only counted.</summary>
    private static IEnumerable<string> ListPlanned(CampaignOrder order)
    {
        var (runs, planned) = (order.Campaign.Runs, TimeSpan.Zero);
        foreach (var (at, run) in runs.Index())
        {
            if (order.Campaign.FillsBudget && planned > order.Budget * order.Jobs)
            {
                yield return $"  ... and {TextLayout.Count(runs.Length - at, "more run")}, if time is left";
                yield break;
            }

            var time = CampaignTimes.Usual(run.Plan);
            var when = run.IsSpare ? ", in idle time" : "";
            planned += time;
            yield return PrintableText.Of($"  {run.Id} (about {(int)time.TotalSeconds} s){when}");
        }
    }
}
