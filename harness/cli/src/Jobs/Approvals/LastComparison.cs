using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Approvals;

/// <summary>Finds the last comparison of two builds: of <c>twins</c>, a campaign, a merge or a proof.</summary>
internal static class LastComparison
{
    /// <param name="roots">The folders in which commands are run. Their outputs lie directly below them.</param>
    /// <exception cref="BadInputException">There is none.</exception>
    public static string Find(IEnumerable<string> roots, string store)
    {
        var shallow = new EnumerationOptions { IgnoreInaccessible = true };
        var folders = roots.Append(store).Where(Directory.Exists)
            .SelectMany(root => Directory.GetDirectories(root, "*", shallow))
            .Concat(CampaignFolder.All(store).Select(campaign => campaign.Root));
        return folders.Select(folder => new FileInfo(Path.Combine(folder, TwinReport.FileName)))
            .Where(file => file.Exists).OrderByDescending(file => file.LastWriteTimeUtc)
            .Select(file => file.DirectoryName!).FirstOrDefault(HasBase)
            ?? throw new BadInputException(
                $"there is no comparison of two builds here or in {store}: name the result of a run with --against.");
    }

    /// <summary>A damaged report may be the last one, so it must not be passed over.</summary>
    private static bool HasBase(string folder)
    {
        try
        {
            return TwinReport.Read(folder)?.Baseline != TwinReport.Clear;
        }
        catch (StoreException)
        {
            return true;
        }
    }
}
