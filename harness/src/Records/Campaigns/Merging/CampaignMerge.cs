using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

internal static class CampaignMerge
{
    /// <param name="paths">Campaign folders, or any folders above them.</param>
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="StoreException">There is no campaign, or the folders are not shards of the same one.</exception>
    public static CampaignResult Read(IEnumerable<string> paths, ImmutableArray<Fault> faults)
    {
        var found = paths.Select(path => (Path: path, Shards: ShardSearch.Read(path, faults))).ToList();
        var shards = found.SelectMany(entry => entry.Shards)
            .DistinctBy(shard => shard.Folder.Root, StringComparer.Ordinal)
            .OrderBy(shard => shard.Origin.Shard.Number)
            .ThenBy(shard => Path.GetFileName(shard.Folder.Root), StringComparer.Ordinal)
            .ToList();
        var missing = shards.Count == 0 ? [] : Missing(shards);

        // An artifact that was never uploaded explains a missing shard. Any other path without a campaign is a mistake.
        if (missing.Count == 0 && found.Exists(entry => entry.Shards.IsEmpty))
        {
            throw new StoreException($"there is no campaign in {found.Find(entry => entry.Shards.IsEmpty).Path}: "
                + "name a campaign folder (store/campaigns/TIME) or a folder above one.");
        }

        RequireOneCampaign(shards);
        var campaign = Combine([.. shards.Select(shard => shard.Result.Campaign)]) with
        {
            Tested = shards.Select(shard => SubjectFile.Read(shard.Folder))
                .MinBy(tested => tested.Started ?? DateTimeOffset.MaxValue)!,
        };
        var outcomes = shards
            .SelectMany(shard => shard.Result.Outcomes.Select(outcome => outcome with { Shard = shard.Origin.Shard }))
            .GroupBy(Attempt)
            .Select(same => same.FirstOrDefault(outcome => outcome.Judgement is not null) ?? same.First())
            .Select(outcome => outcome with { Waivers = campaign.Waivers, KnownIssues = campaign.KnownIssues });
        var copies = shards.GroupBy(shard => shard.Origin.Shard).ToList();
        var stages = StageResults.Merge(shards.SelectMany(shard => shard.Result.Stages));
        return new CampaignResult(campaign, LastGoodResult.Weigh(stages, [.. outcomes]))
        {
            Incomplete = [.. missing, .. copies.SelectMany(Unfinished)],
            Stages = stages,
            Sources = [.. shards.Select(shard => (shard.Origin.Shard, shard.Folder.Root))],
        };
    }

    /// <summary>Returns a key that deduplicates attempts across copies of a campaign folder.</summary>
    private static (string, double, string?) Attempt(CampaignOutcome outcome) =>
        (outcome.Run.Id, outcome.Entry.Seconds, outcome.Entry.Folder is { } folder ? RunLocator.Label(folder) : null);

    private static List<string> Missing(List<StoredShard> shards)
    {
        var count = shards[0].Origin.Shard.Count;
        var numbers = Enumerable.Range(1, count).Except(shards.Select(shard => shard.Origin.Shard.Number));
        return [.. numbers.Select(number => $"shard {new Shard(number, count)} is missing")];
    }

    private static IEnumerable<string> Unfinished(IGrouping<Shard, StoredShard> copies)
    {
        if (!copies.Any(copy => copy.Folder.IsOver))
            yield return $"shard {copies.Key} did not finish";
        else if (copies.Last() is { Reported: Verdict.Unknown, Result.Verdict: Verdict.Valid })
            yield return $"shard {copies.Key} reported unknown (see its summary.txt)";
    }

    private static void RequireOneCampaign(List<StoredShard> shards)
    {
        foreach (var shard in shards)
        {
            var twin = shards.Find(other => other.Origin.Shard == shard.Origin.Shard)!;
            if (Difference(shards[0], shard) is { } difference)
                throw Refuse(shards[0], shard, difference);
            if (twin.RunsDigest != shard.RunsDigest)
                throw Refuse(twin, shard, "planned runs");
        }

        static StoreException Refuse(StoredShard one, StoredShard other, string difference) => new(
            $"{one.Folder.Root} and {other.Folder.Root} are not shards of one campaign: they differ in their {difference}. "
            + "Name only the folders of one campaign.");
    }

    private static string? Difference(StoredShard one, StoredShard other)
    {
        if (one.Result.Campaign.Name != other.Result.Campaign.Name)
            return $"name ({one.Result.Campaign.Name}, {other.Result.Campaign.Name})";
        if (one.Origin.Shard.Count != other.Origin.Shard.Count)
            return $"number of shards ({one.Origin.Shard.Count}, {other.Origin.Shard.Count})";
        var (ours, theirs) = (one.Origin.Shared, other.Origin.Shared);
        var keys = ours.Keys.Union(theirs.Keys, StringComparer.Ordinal)
            .Where(key => ours.GetValueOrDefault(key) != theirs.GetValueOrDefault(key))
            .ToList();
        return keys.Count == 0 ? null : string.Join(", ", keys);
    }

    /// <summary>
    /// Merges the shards' campaign definitions. A waiver or required guarantee in any shard applies to all.
    /// </summary>
    private static Campaign Combine(List<Campaign> parts) => parts[0] with
    {
        Runs = [.. parts.SelectMany(part => part.Runs).DistinctBy(run => run.Id, StringComparer.Ordinal)],
        Skipped = [.. parts.SelectMany(part => part.Skipped).DistinctBy(skipped => skipped.Run.Id, StringComparer.Ordinal)],
        Unsupported = [.. parts.SelectMany(part => part.Unsupported).Distinct()],
        Impossible = [.. parts.SelectMany(part => part.Impossible).Distinct(StringComparer.Ordinal)],
        RequiredPromises = [.. parts.SelectMany(part => part.RequiredPromises).Distinct(StringComparer.Ordinal)],
        Unconfirmed = parts[0].Unconfirmed.RemoveAll(id => !parts.TrueForAll(part => part.Unconfirmed.Contains(id))),
        Waivers = new Waivers([.. parts.SelectMany(part => part.Waivers.Names)]),
    };
}
