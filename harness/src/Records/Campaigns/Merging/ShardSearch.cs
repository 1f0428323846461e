using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Releases;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Finds and reads the journals of the campaigns at or below a path.</summary>
internal static class ShardSearch
{
    /// <summary>
    /// Returns the journals that are to be one campaign, and last that of the command that merges them.
    /// </summary>
    /// <param name="paths">Campaign folders, or any folders above them.</param>
    /// <exception cref="StoreException">There is no campaign, or one cannot be read.</exception>
    public static List<StoredJournal> ReadShards(
        IEnumerable<string> paths, CommandJournal own, JournalRecord.Merged merge, ImmutableArray<Fault> faults)
    {
        var found = paths.Select(path => (Path: path, Journals: ReadBelow(path, faults))).ToList();
        var journals = found.SelectMany(one => one.Journals).ToList();
        var shards = journals.Select(one => one.Plan?.Origin.Shard).OfType<Shard>().Distinct().ToList();

        // An artifact that was never uploaded explains a missing shard. Any other path without a campaign is a mistake.
        if (found.Find(one => one.Journals is []).Path is { } empty
            && (shards is [] || shards.Count == shards[0].Count))
        {
            throw new StoreException($"there is no campaign in {empty}: "
                + "name a campaign folder (store/campaigns/TIME) or a folder above one.");
        }

        return [.. journals, own.Stored.With(merge)];
    }

    /// <summary>Returns the journals of each campaign folder that has a plan. The output of a merge is none.</summary>
    /// <exception cref="StoreException">A campaign folder cannot be read.</exception>
    public static List<StoredJournal> ReadBelow(string path, ImmutableArray<Fault> faults) =>
    [
        .. Files(path, "order.json").Select(order => Read(Path.GetDirectoryName(order)!, faults))
            .Where(journals => journals.Exists(one => one.Plan is not null)).SelectMany(journals => journals),
    ];

    /// <summary>Returns the journals of a campaign, a merge or a comparison; none if its release cannot say.</summary>
    /// <exception cref="StoreException">The folder cannot be read.</exception>
    public static List<StoredJournal> Read(string path, ImmutableArray<Fault> faults)
    {
        var folder = new CampaignFolder(Path.GetFullPath(path), IsResumed: true);
        var journals = JournalFiles.Read(path, faults).ConvertAll(RunLocator.Relocate);
        if (!File.Exists(folder.Order))
            return journals;
        if (!journals.Exists(one => one.Plan is not null) && OldCampaign.Convert(folder, faults) is { } converted)
            journals.Add(converted);
        var ends = UnendedRuns.Find(journals).Select(UnendedRuns.ReadEnd).OfType<JournalRecord>().ToList();
        var last = journals.FindLast(one => one.Plan is not null);
        return journals.ConvertAll(one => one == last ? one.With(ends) : one);
    }

    /// <summary>Every file of this name below a folder. Links are not followed: <c>latest</c> is one.</summary>
    public static IEnumerable<string> Files(string path, string name)
    {
        var search = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
        return Directory.Exists(path) ? Directory.GetFiles(Path.GetFullPath(path), name, search).Order(StringComparer.Ordinal) : [];
    }

    /// <summary>Checks whether an exception indicates a corrupt or unreadable stored file.</summary>
    public static bool IsReadFailure(Exception exception) => exception
        is JsonException or FormatException or OverflowException or KeyNotFoundException or InvalidOperationException
        or IOException or UnauthorizedAccessException;
}
