using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>Links a campaign's pages to the reports of its runs.</summary>
internal static class RunLinks
{
    /// <summary>
    /// Returns a relative link to a run's report, or null if it is absent, as in a shard merged without its runs.
    /// </summary>
    /// <param name="run">The run's folder as recorded. A copy in the page's own store is preferred.</param>
    /// <param name="folder">Where the page will be.</param>
    public static string? Find(string? run, string folder)
    {
        if (run is null)
            return null;
        var report = new RunFolder(RunLocator.Locate(new CampaignFolder(folder, IsResumed: true), run)).Report;
        return File.Exists(report)
            ? string.Join('/', Path.GetRelativePath(folder, report).Split('/').Select(Uri.EscapeDataString))
            : null;
    }
}
