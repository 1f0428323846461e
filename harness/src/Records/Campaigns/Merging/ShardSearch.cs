using System.Collections.Immutable;
using System.Text.Json;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Merging;

/// <summary>Finds and reads the campaign folders at or below a path.</summary>
internal static class ShardSearch
{
    /// <exception cref="StoreException">A campaign folder cannot be read.</exception>
    public static ImmutableArray<StoredShard> Read(string path, ImmutableArray<Fault> faults) =>
    [
        .. Files(path, "order.json")
            .Select(order => new CampaignFolder(Path.GetDirectoryName(order)!, IsResumed: true))
            .Where(HasBegun)
            .Select(folder => Read(folder, faults)),
    ];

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

    private static bool HasBegun(CampaignFolder folder) =>
        File.Exists(ShardFile.PathIn(folder)) || File.Exists(folder.Summary) || new FileInfo(folder.Journal) is { Exists: true, Length: > 0 };

    public static StoredShard Read(CampaignFolder folder, ImmutableArray<Fault> faults)
    {
        try
        {
            return File.Exists(ShardFile.PathIn(folder)) ? ShardFile.Read(folder, faults) : OldShard.Read(folder, faults);
        }
        catch (Exception exception) when (IsReadFailure(exception))
        {
            throw new StoreException(
                $"cannot read the campaign in {folder.Root}: {exception.Message} Copy the folder again, or leave it out.", exception);
        }
    }
}
