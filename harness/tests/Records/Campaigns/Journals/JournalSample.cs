using System.Text.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

/// <summary>Builds journals, and decides from them only after they were written and read.</summary>
internal static class JournalSample
{
    private static int _journals;

    public static CampaignRun Run { get; } = CampaignSample.Run("random");

    public static JournalRecord End { get; } = new JournalRecord.Ended(IsOver: true, [], []);

    public static TwinReport Equal { get; } = new("base", "candidate", 1) { Protocols = [new("redis", 9, 1, 2, [])] };

    public static JournalRecord.Sighting Crash { get; } = new(SightingKind.Crash, "panic: nil", "panic: nil", "a test");

    /// <summary>Begins an attempt that is later than all before it.</summary>
    public static StoredJournal Begin(Campaign? campaign = null, string shard = "1/1", string build = "x")
    {
        var id = $"{Interlocked.Increment(ref _journals):D9}";
        var shared = new Dictionary<string, string>(StringComparer.Ordinal) { ["node build"] = build };
        campaign ??= new("pull-request", IsComplete: false, [Run]) { NeedsEveryRun = true };
        return new StoredJournal("", []).With(
            new JournalRecord.Began(JournalFiles.CurrentVersion, id, ["campaign", campaign.Name]),
            new JournalRecord.Planned(campaign, new(Shard.TryParse(shard)!, shared), id));
    }

    /// <summary>Returns a whole attempt whose run is valid.</summary>
    public static StoredJournal Pass(params JournalRecord[] more) =>
        Begin().With(EndRun(Verdict.Valid)).With(more).With(End);

    public static JournalRecord.RunEnded EndRun(Verdict verdict, string mechanism = "stale-read") => new(
        Run,
        new(Run.Id, Seconds: 20, $"random/{Interlocked.Increment(ref _journals):D9}", Error: null),
        CampaignSample.Judgement(verdict, mechanism: mechanism));

    public static byte[] Format(StoredJournal journal) => [.. journal.Records.SelectMany(JournalFiles.Format)];

    public static StoredJournal Reread(StoredJournal journal) =>
        new(journal.Folder, [.. JournalFiles.Parse(Format(journal), Options)]);

    public static CampaignResult Decide(params IEnumerable<StoredJournal> journals) =>
        Ledger.Decide(journals.Select(Reread));

    /// <summary>Adds the stages whose reports are in a folder, by way of a journal.</summary>
    public static CampaignResult WithStagesOf(this CampaignResult result, string folder)
    {
        JournalRecord?[] records =
        [
            TwinReport.Read(Path.Combine(folder, LivesResult.Name)) is { } lives
                ? new JournalRecord.Answered(IsLives: true, lives)
                : null,
            TwinReport.Read(folder) is { } answers ? new JournalRecord.Answered(IsLives: false, answers) : null,
            CostReport.Read(folder) is { } cost ? new JournalRecord.Measured(cost) : null,
        ];
        var journal = Reread(Pass([.. records.OfType<JournalRecord>()])) with { Folder = folder };
        return result with { Stages = Ledger.Decide([RunLocator.Relocate(journal)]).Stages };
    }

    public static void Store(CampaignFolder folder, StoredJournal journal) =>
        JournalFiles.Write(journal with { Folder = folder.Root });

    public static CampaignResult Merge(params string[] paths)
    {
        using var own = new CommandJournal([]);
        return Ledger.Decide(ShardSearch.ReadShards(paths, own, new([], [], []), PlanSample.Faults));
    }

    /// <summary>New options are slow, and their cache of plans is not thread-safe.</summary>
    [field: ThreadStatic]
    private static JsonSerializerOptions Options => field ??= JournalJson.Create(PlanSample.Faults);
}
