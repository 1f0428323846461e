using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Releases;

/// <summary>Makes a journal of the files that each stage wrote in the releases that had none.</summary>
internal static class OldCampaign
{
    /// <summary>Returns null if the campaign had not begun.</summary>
    /// <exception cref="StoreException">A file is damaged.</exception>
    public static StoredJournal? Convert(CampaignFolder folder, ImmutableArray<Fault> faults)
    {
        try
        {
            var hasPlan = File.Exists(Path.Combine(folder.Root, CampaignViews.Plan));
            var hasRuns = new FileInfo(folder.RunList) is { Exists: true, Length: > 0 };
            if (!hasPlan && !hasRuns && !File.Exists(folder.Summary))
                return null;

            // The id sorts before those of later commands.
            var id = $"0-{System.Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(folder.Root)))[..12]}";
            var json = JournalJson.Create(faults);
            var journal = new StoredJournal(folder.Root, [new JournalRecord.Began(JournalFiles.CurrentVersion, id, [])])
                .With(hasPlan ? ReadRuns(folder, json) : OldShard.Read(folder, faults));
            journal = journal.With(ReadComparisons(journal, json))
                .With(ReadStages(folder, json).OfType<JournalRecord>());
            return journal.With(FindUnexplained(folder, journal));
        }
        catch (Exception exception) when (ShardSearch.IsReadFailure(exception))
        {
            throw new StoreException(
                $"cannot read the campaign in {folder.Root}: {exception.Message} "
                + "Copy the folder again, or leave it out.",
                exception);
        }
    }

    /// <summary>Reads what a night or a merge has left open.</summary>
    public static OpenRuns ReadOpen(string folder, ImmutableArray<Fault> faults) =>
        Read<OpenRuns>(folder, CampaignViews.Open, JournalJson.Create(faults)) ?? OpenRuns.None;

    /// <summary>Lists the runs that were begun. The first releases that noted them had only one at a time.</summary>
    public static CampaignEntry[] ReadUnderWay(CampaignFolder folder)
    {
        var path = Path.Combine(folder.Root, "under-way.json");
        var text = File.Exists(path) ? File.ReadAllText(path) : "[]";
        var list = text.StartsWith('{') ? $"[{text}]" : text;
        return JsonSerializer.Deserialize<CampaignEntry[]>(list, JsonSerializerOptions.Web) ?? [];
    }

    public static JournalRecord.RunEnded ReadRun(CampaignFolder folder, CampaignRun run, CampaignEntry entry)
    {
        if (entry.Folder is not { } recorded)
            return new(run, entry, Verdict: null);
        entry = entry with { Folder = RunLocator.Locate(folder, recorded) };
        if (entry.GivenUp)
            return new(run, entry, Verdict: null);
        if (Array.Find([RunLocator.VerdictCopy(folder, recorded), new RunFolder(entry.Folder).Verdict], File.Exists)
            is not { } path)
            return new(run, entry with { Error = $"its verdict is missing from {folder.Root}" }, Verdict: null);
        using var stream = File.OpenRead(path);
        return new(run, entry, VerdictFile.Read(stream, path));
    }

    private static IEnumerable<JournalRecord> ReadRuns(CampaignFolder folder, JsonSerializerOptions json)
    {
        var bytes = File.ReadAllBytes(Path.Combine(folder.Root, CampaignViews.Plan));
        var head = JsonElement.Parse(bytes);
        if (head.GetProperty("version").GetInt32() > StoredPlan.CurrentVersion)
            throw new JsonException("a newer suite wrote it.");
        var campaign = StoredJson.Parse<Campaign>(bytes, json) with { Tested = SubjectFile.Read(folder) };
        var origin = head.GetProperty("origin").Deserialize<ShardOrigin>(json)
            ?? throw new JsonException("it has no origin.");
        return
        [
            new JournalRecord.Planned(campaign, origin, Path.GetFileName(folder.Root))
            {
                Previous = head.TryGetProperty(CampaignViews.HasJournal, out _) ? "deleted" : null,
            },
            .. from entry in ReadUnderWay(folder)
               join run in campaign.Runs on entry.Id equals run.Id
               where entry.Folder is not null
               select new JournalRecord.RunBegan(run, RunLocator.Locate(folder, entry.Folder!)),
            .. from entry in JournalFile.Read<CampaignEntry>(folder.RunList)
               join run in campaign.Runs on entry.Id equals run.Id
               select ReadRun(folder, run, entry),
        ];
    }

    private static IEnumerable<JournalRecord> ReadComparisons(StoredJournal journal, JsonSerializerOptions json)
    {
        if (Read<Dictionary<string, BuildComparison>>(journal.Folder, CampaignViews.Comparisons, json) is not { } all)
            return [];
        var result = Ledger.Decide([journal]);
        return from run in result.Outcomes
               let comparison = run.HasViolations ? all.GetValueOrDefault(result.NameAttempt(run)) : null
               where comparison is not null
               select new JournalRecord.Compared(run.Run.Id, RunLocator.Label(run.Entry.Folder!), comparison);
    }

    private static JournalRecord?[] ReadStages(CampaignFolder folder, JsonSerializerOptions json)
    {
        var (root, requests) = (folder.Root, Path.Combine(folder.Root, CauseRequests.Folder));
        var sight = ReadLines("base-sight.txt").Select(line => line.Split(' '))
            .ToDictionary(words => words[0], words => words.Skip(1).ToImmutableHashSet(), StringComparer.Ordinal);
        return
        [
            .. (Read<List<FixedBug>>(root, CampaignViews.FixedBugs, json) ?? [])
                .Select(bug => new JournalRecord.BugTested(bug)),
            TwinReport.Read(Path.Combine(root, LivesResult.Name)) is { } lives
                ? new JournalRecord.Answered(IsLives: true, lives)
                : null,
            TwinReport.Read(root) is { } answers ? new JournalRecord.Answered(IsLives: false, answers) : null,
            PointReport.Read(root) is { } points ? new JournalRecord.Swept(points) : null,
            CostReport.Read(root) is { } cost ? new JournalRecord.Measured(cost) : null,
            .. (Directory.Exists(requests) ? Directory.GetFiles(requests, "*.txt") : []).Order(StringComparer.Ordinal)
                .Select(path => new JournalRecord.Shrunk(path)),
            Read<LastGoodResult>(root, CampaignViews.LastGood, json) is { } sorted
                ? new JournalRecord.Sorted(sorted with { Folder = root })
                : null,
            sight.Count == 0 ? null : new JournalRecord.Surveyed(new(sight["off"], sight["on"])),
            Read<OpenRuns>(root, CampaignViews.Open, json) is { } open ? new JournalRecord.Carried(open) : null,
            new JournalRecord.Ended(folder.IsOver, ReadLines(CampaignViews.Overdue), ReadLines("skipped.txt")),
        ];

        ImmutableArray<string> ReadLines(string name) =>
            Path.Combine(root, name) is var path && File.Exists(path) ? [.. File.ReadLines(path)] : [];
    }

    /// <summary>
    /// Those folders do not say which files they must have, so a lost one shows only in their verdict.
    /// </summary>
    private static IEnumerable<JournalRecord> FindUnexplained(CampaignFolder folder, StoredJournal journal)
    {
        var fields = TopLevelJson.Read(folder.Verdict, "verdict", "twins", LivesResult.Name);
        var name = fields.GetValueOrDefault("verdict").ToString();
        var stored = name is "invalid" or "unknown" ? VerdictName.Parse(name) : new OldSummary(folder).Verdict;
        if (stored is null or Verdict.Valid)
            return [];

        // The sorting of a night's causes may change its verdict.
        var result = Ledger.Decide([journal]);
        var isSorted = result.Outcomes.Any(run => run.Sorted is not null)
            && fields.Count - 1 <= journal.All<JournalRecord.Answered>().Count();
        return !isSorted && stored > result.Verdict ? [new JournalRecord.Reported(stored.Value)] : [];
    }

    /// <summary>Returns null if the file is missing.</summary>
    private static T? Read<T>(string folder, string name, JsonSerializerOptions json)
        where T : class
    {
        var path = Path.Combine(folder, name);
        try
        {
            return File.Exists(path) ? StoredJson.Parse<T>(File.ReadAllBytes(path), json) : null;
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: run that shard again.", failure);
        }
    }
}
