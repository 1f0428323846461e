using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>Gives the result of a campaign from the journals of all its shards and attempts.</summary>
/// <remarks>
/// It reads no clock and no file, and the order of the journals does not matter. Harm counts from every journal.
/// What is only unfinished or unknown counts from the <see cref="ShardJournals.Furthest"/> of each shard.
/// </remarks>
internal static class Ledger
{
    /// <exception cref="StoreException">The journals are not those of one campaign.</exception>
    public static CampaignResult Decide(IEnumerable<StoredJournal> journals)
    {
        var all = journals.GroupBy(one => one.Head.Id, StringComparer.Ordinal)
            .Select(copies => copies.MaxBy(one => one.Records.Length)!)
            .OrderBy(one => one.Head.Id, StringComparer.Ordinal).ToList();
        var shards = ShardJournals.Group(all);
        var merge = all.SelectMany(one => one.All<JournalRecord.Merged>()).LastOrDefault();
        var campaign = Combine([.. shards.Select(shard => shard.Furthest.Plan!.Campaign)]) with
        {
            Shard = merge is null && shards is [var only] ? only.Shard : Shard.Whole,
        };
        var outcomes = shards.SelectMany(shard => shard.ListAttempts().Select(run => run with
        {
            Shard = merge is null ? null : shard.Shard,
            Waivers = campaign.Waivers,
            KnownIssues = campaign.KnownIssues,
        })).ToList();

        // A night plans its runs as it goes, and each attempt may have made others.
        campaign = campaign with
        {
            Runs = [.. campaign.Runs.UnionBy(outcomes.Select(one => one.Run), run => run.Id, StringComparer.Ordinal)],
        };
        var replaced = shards.SelectMany(shard => shard.All.Except(shard.Current)).ToHashSet();
        var sightings = OpenSightings.Find(all.ConvertAll(one => replaced.Contains(one) ? WithoutBase(one) : one));
        ImmutableArray<IStageResult> stages = [.. StageViews.List(shards), sightings];
        return new(merge is null ? campaign : Apply(merge, campaign), LastGoodResult.Weigh(stages, [.. outcomes]))
        {
            Stages = stages,
            Incomplete = merge is null ? [] : [.. ListMissing(shards).Select(shard => $"shard {shard} is missing"),
                .. shards.Where(shard => !shard.IsOver).Select(shard => $"shard {shard.Shard} did not finish")],
            Sources = merge is null
                ? []
                : [.. shards.SelectMany(shard => shard.All, (shard, one) => (shard.Shard, one.Folder)).Distinct()],
            Carried = all.SelectMany(one => one.All<JournalRecord.Carried>())
                .Aggregate(OpenRuns.None, (open, carried) => open.Add(carried.Open)),
            Rerun = ChooseRerun(shards, merge is null ? null : ListMissing(shards).FirstOrDefault()),
        };
    }

    private static StoredJournal WithoutBase(StoredJournal journal) =>
        journal with { Records = journal.Records.RemoveAll(one => one is JournalRecord.Sighting { IsBase: true }) };

    private static IEnumerable<Shard> ListMissing(List<ShardJournals> shards) =>
        Enumerable.Range(1, shards[0].Shard.Count).Select(number => shards[0].Shard with { Number = number })
            .Except(shards.Select(shard => shard.Shard));

    /// <summary>Returns the arguments of a missing shard, or else of the first that did not finish.</summary>
    private static ImmutableArray<string> ChooseRerun(List<ShardJournals> shards, Shard? missing)
    {
        var shard = shards.Find(one => !one.IsOver || !one.Overdue.IsEmpty) ?? shards[0];
        var (own, wanted) = ($"{shard.Shard}", $"{missing ?? shard.Shard}");
        return shard.Furthest.Head.Command is [_, ..] words
            ? [.. words.Select(word => word == own || word == $"--shard={own}" ? word[..^own.Length] + wanted : word)]
            : ["campaign", shard.Furthest.Plan!.Campaign.Name, "--shard", wanted];
    }

    private static Campaign Apply(JournalRecord.Merged merge, Campaign campaign) =>
        IssuePromises.Apply(campaign, merge.Issues) with
        {
            LaterLists = merge.Lists,
            RequiredPromises = [.. campaign.RequiredPromises.Union(merge.Promises, StringComparer.Ordinal)],
        };

    /// <summary>A waiver or a required promise of any shard applies to all.</summary>
    private static Campaign Combine(List<Campaign> parts) => parts[0] with
    {
        Runs = [.. parts.SelectMany(part => part.Runs).DistinctBy(run => run.Id, StringComparer.Ordinal)],
        Skipped = [.. parts.SelectMany(part => part.Skipped).DistinctBy(one => one.Run.Id, StringComparer.Ordinal)],
        Unsupported = [.. parts.SelectMany(part => part.Unsupported).Distinct()],
        Impossible = [.. parts.SelectMany(part => part.Impossible).Distinct(StringComparer.Ordinal)],
        RequiredPromises = [.. parts.SelectMany(part => part.RequiredPromises).Distinct(StringComparer.Ordinal)],
        Unconfirmed = parts[0].Unconfirmed.RemoveAll(id => !parts.TrueForAll(part => part.Unconfirmed.Contains(id))),
        Waivers = new Waivers([.. parts.SelectMany(part => part.Waivers.Names)]),
        Tested = parts.Select(part => part.Tested).MinBy(tested => tested.Started ?? DateTimeOffset.MaxValue)!,
    };
}
