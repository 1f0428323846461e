using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>
/// Writes the files of docs/formats.md that show parts of a campaign's journals. None decides anything.
/// </summary>
internal static class CampaignViews
{
    public const string Plan = "shard.json", FixedBugs = "fixed-bugs.json", Comparisons = "comparisons.json",
        LastGood = "last-good.json", Overdue = "overdue.txt", Open = "open-runs.json", HasJournal = "has-journal";

    private static readonly JsonSerializerOptions Json = JournalJson.Create([]);
    private static readonly JsonSerializerOptions Indented = new(Json) { WriteIndented = true };

    public static void WritePlan(CampaignFolder folder, JournalRecord.Planned plan)
    {
        var content = JsonSerializer.SerializeToNode(plan.Campaign, Json)!;
        (content["origin"], content[HasJournal]) = (JsonSerializer.SerializeToNode(plan.Origin, Json), true);
        Write(folder, Plan, content, Json);
        SubjectFile.Write(folder, plan.Campaign.Tested);
    }

    public static void WriteVerdict(CampaignFolder folder, JournalRecord.RunEnded run)
    {
        if (run is not { Entry.Folder: { } place, Verdict: { } verdict })
            return;
        var copy = RunLocator.VerdictCopy(folder, place);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        AtomicFile.Write(copy, file => VerdictFile.Write(verdict, file));
    }

    public static void WriteStages(CampaignFolder folder, CampaignResult result)
    {
        var compared = result.Outcomes.Where(run => run.Comparison is not null).DistinctBy(result.NameAttempt)
            .ToDictionary(result.NameAttempt, run => run.Comparison, StringComparer.Ordinal);
        Write(folder, Comparisons, compared.Count == 0 ? null : compared, Indented);
        Write(folder, FixedBugs, result.Find<FixedBugsResult>()?.Sent is [_, ..] bugs ? bugs : null, Indented);
        Write(folder, LastGood, result.Find<LastGoodResult>(), Indented);
        if (result.Find<OverdueStages>() is { } overdue)
            File.WriteAllLines(Path.Combine(folder.Root, Overdue), overdue.Lines);
        else
            File.Delete(Path.Combine(folder.Root, Overdue));
    }

    public static void WriteOpen(CampaignFolder folder, OpenRuns open) =>
        Write(folder, Open, open is { Runs: [], Seed: null } ? null : open, Json);

    /// <param name="content">Null for no file.</param>
    private static void Write(CampaignFolder folder, string name, object? content, JsonSerializerOptions options)
    {
        var path = Path.Combine(folder.Root, name);
        if (content is null)
            File.Delete(path);
        else
            AtomicFile.Write(path, file => JsonSerializer.Serialize(file, content, options));
    }
}
