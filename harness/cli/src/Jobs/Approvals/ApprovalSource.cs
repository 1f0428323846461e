using System.Text.Json;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>A comparison of two builds, with the harm that it or anything else of its campaign has seen.</summary>
/// <param name="Harm">What keeps its changes from being approved; null for nothing.</param>
internal sealed record ApprovalSource(TwinReport Report, string? Harm)
{
    /// <summary>Decides the one comparison at or below a path. Those of a store test different changes.</summary>
    /// <param name="places">What <see cref="StoredComparison.FindAsync"/> has found there.</param>
    /// <param name="unpacked">The folder into which it has unpacked archives.</param>
    /// <exception cref="BadInputException">There is none, or there are several with different results.</exception>
    public static ApprovalSource Read(
        string path, List<string> places, string unpacked, LifeBugs? bugs, ApprovedChanges approved)
    {
        var stored = new StoredCampaign(bugs, approved, FaultCatalogue.All);
        var named = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        var all = stored.DecideBelow(path, unpacked).SelectMany(List)
            .Concat(places.Where(place => !IsInCampaign(place)).SelectMany(place => StoredCampaign.IsWhole(place)
                ? List(stored.Decide(place))
                : [ReadAlone(StoredComparison.Read(place, bugs, approved), stored)]))
            .Where(one => one.Report.Baseline != TwinReport.Clear).ToList();
        var differing = all.Where(one => !one.Report.Differences.IsEmpty)
            .DistinctBy(one => (string.Join('\n', one.Report.ListApprovals()), one.Report.FindBroken()?.Cause))
            .ToList();
        var chosen = (differing, all) switch
        {
            ([_, _, ..], _) => throw new BadInputException(
                $"{path} holds {differing.Count} comparisons with different results: name the folder of one."),
            ([var only], _) => only,
            (_, [var first, ..]) => first,
            _ => throw new BadInputException(
                $"{path} holds no comparison of two builds: name the result of a run with --against."),
        };
        return chosen with { Harm = chosen.Harm ?? all.Find(one => one.Harm is not null)?.Harm };

        // Those were decided with their campaign, whose lives are in a folder of their own.
        bool IsInCampaign(string place) => Directory.Exists(place)
            && (HasOrder(place) || (place != named && HasOrder(Path.GetDirectoryName(place)!)));

        static bool HasOrder(string folder) => File.Exists(new CampaignFolder(folder, IsResumed: true).Order);
    }

    private static IEnumerable<ApprovalSource> List(CampaignResult result) =>
        new[] { result.Find<AnswersResult>(), result.Find<LivesResult>()?.Stored }.OfType<AnswersResult>()
            .Select(stage => new ApprovalSource(stage.Twins, result.Harm));

    /// <summary>A campaign's log of lives, or its folder of them, has the harm of that campaign.</summary>
    private static ApprovalSource ReadAlone(StoredComparison comparison, StoredCampaign stored)
    {
        var report = comparison.DecideAlone();
        var own = new DirectoryInfo(Path.Combine(".", report.Folder!));
        if ((own.Name == LivesResult.Name ? own.Parent! : own).FullName is var around && StoredCampaign.IsWhole(around))
            return new(report, report.FindHarm() ?? stored.Decide(around).Harm);

        // The merge of a release without journals has only the verdicts of its runs.
        var runs = TopLevelJson.Read(Path.Combine(comparison.Place, "verdict.json"), "runs").GetValueOrDefault("runs");
        var hasFailed = runs.ValueKind == JsonValueKind.Array && runs.EnumerateArray().Any(
            run => run.TryGetProperty("verdict", out var name) && name.ValueEquals("invalid"));
        return new(report, report.FindHarm() ?? (hasFailed ? "a run is invalid" : null));
    }
}
