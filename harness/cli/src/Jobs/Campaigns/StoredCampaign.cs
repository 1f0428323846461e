using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Decides stored campaigns again, with other approvals and known issues for their answers and lives.
/// </summary>
/// <param name="bugs">The known issues for the lives; null for the stored ones.</param>
/// <param name="approved">The approvals; null for the stored ones.</param>
internal sealed class StoredCampaign(LifeBugs? bugs, ApprovedChanges? approved, ImmutableArray<Fault> faults)
{
    /// <summary>Checks whether a folder has all that its verdict rests on. Those of some releases have not.</summary>
    public static bool IsWhole(string folder) => File.Exists(Path.Combine(folder, CampaignViews.Plan))
        || (JournalFiles.AreIn(folder) && NewCauses.IsCampaign(folder));

    /// <summary>Decides the folder of a campaign or a merge.</summary>
    public CampaignResult Decide(string folder) => Decide(ShardSearch.Read(folder, faults));

    /// <summary>Decides each campaign below some paths, with all its shards and attempts that are there.</summary>
    public IEnumerable<CampaignResult> DecideBelow(params IEnumerable<string> paths)
    {
        var campaigns = new List<List<StoredJournal>>();
        foreach (var same in paths.SelectMany(path => ShardSearch.ReadBelow(path, faults)).GroupBy(one => one.Folder))
        {
            var own = same.OrderBy(one => one.Plan is null).ToList();
            var others = campaigns.Find(known => ShardJournals.FindDifference(known[0].Plan!, own[0].Plan!) is null);
            if (others is null)
                campaigns.Add(own);
            else
                others.AddRange(own);
        }

        return campaigns.Select(Decide);
    }

    private CampaignResult Decide(List<StoredJournal> journals)
    {
        return Ledger.Decide(
            journals.Select(one => one.With(Renew(one, isLives: false)).With(Renew(one, isLives: true))));

        IEnumerable<JournalRecord> Renew(StoredJournal journal, bool isLives)
        {
            if (StageViews.ReadAnswers(journal, isLives) is not { Folder: { } place } report)
                return [];

            // The log in a folder is that of the last command which has compared anything there.
            var hasLog = journal == journals.FindLast(one => StageViews.ReadAnswers(one, isLives)?.Folder == place);
            var log = Path.Combine(place, LifeLog.FileName);
            var lives = hasLog && File.Exists(log) ? LifeLog.Judge(log, bugs, approved) : null;
            return [new JournalRecord.Answered(isLives, new StoredComparison(place, report, lives, approved).Decide())];
        }
    }
}
