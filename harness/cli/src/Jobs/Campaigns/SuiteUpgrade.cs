using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Continues a campaign that another version of the suite began.</summary>
/// <remarks>
/// A new version has other shipped known issues, other plans and often another path, so its
/// <see cref="CampaignIdentity"/> differs although the finished runs may still count.
/// </remarks>
/// <param name="campaign">What this version would run.</param>
internal sealed class SuiteUpgrade(Campaign campaign, ImmutableArray<Fault> faults)
{
    /// <summary>
    /// Makes the campaign resumable if its finished runs are still planned unchanged, and its known bugs still open.
    /// </summary>
    /// <returns>A note for the user; null if there is no such campaign.</returns>
    public string? Adopt(string store, IReadOnlyDictionary<string, string> identity)
    {
        if (CampaignIdentity.FindUnfinished(store, identity) is not var (folder, changed)
            || !changed.Remove(CampaignIdentity.Suite)
            || !changed.TrueForAll(key => key is CampaignIdentity.Runs or CampaignIdentity.KnownIssues))
            return null;
        if (changed.Count > 0 && !(TryRead(folder) is { } earlier && StillCounts(Ledger.Decide(earlier))))
            return null;
        AtomicFile.Write(folder.Order, stream => JsonSerializer.Serialize(stream, identity));
        return "another version of the suite checked the finished runs; remove that folder to repeat them";
    }

    /// <summary>
    /// Returns the fingerprint for merging. A resumed shard keeps its first one if it divides the same runs, so that it
    /// merges with the shards that finished before the upgrade.
    /// </summary>
    public IReadOnlyDictionary<string, string> ChooseShared(
        CampaignFolder folder, IReadOnlyDictionary<string, string> current)
    {
        if (!folder.IsResumed || TryRead(folder)?.LastOrDefault(one => one.Plan is not null)?.Plan
            is not { Origin.Shared: var first } earlier)
            return current;
        var isSame = first.Count == current.Count && earlier.Campaign.AcceptsKnown == campaign.AcceptsKnown
            && first.Except(current)
                .All(one => one.Key is CampaignIdentity.SharedSuite or CampaignIdentity.SharedKnownIssues);
        return isSame ? first : current;
    }

    private static bool IsSame(CampaignRun old, CampaignRun now) => old.Id == now.Id
        && old.Command.Split(' ', 2)[^1] == now.Command.Split(' ', 2)[^1]
        && PlanFile.Bytes(old.Plan).AsSpan().SequenceEqual(PlanFile.Bytes(now.Plan));

    /// <summary>Without a finished run, nothing shows that the stored comparison had the same options.</summary>
    private bool StillCounts(CampaignResult earlier) => !earlier.Outcomes.IsEmpty
        && earlier.Outcomes.All(done => campaign.Runs.Any(run => IsSame(done.Run, run)))
        && earlier.Campaign.KnownIssues.All(old => campaign.KnownIssues.Any(issue => issue.Id == old.Id));

    private List<StoredJournal>? TryRead(CampaignFolder folder)
    {
        try
        {
            return File.Exists(Path.Combine(folder.Root, CampaignViews.Plan))
                ? ShardSearch.Read(folder.Root, faults)
                : null;
        }
        catch (Exception failure) when (failure is StoreException or PlanException)
        {
            return null;
        }
    }
}
