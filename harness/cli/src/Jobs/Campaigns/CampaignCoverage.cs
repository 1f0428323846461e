using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.CodeCoverage;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Lists the code of a Go <c>-cover</c> build that was not executed. A failure changes no verdict.</summary>
internal static class CampaignCoverage
{
    private const string FileName = "coverage.txt";

    /// <returns>The lines for the summaries; none for other builds.</returns>
    public static async Task<ImmutableArray<string>> WriteAsync(
        string store, Campaign campaign, CampaignFolder folder, TextWriter output, CancellationToken stop)
    {
        var targets = campaign.Tested.Subjects.Select(one => GoCoverage.FindTarget(store, one.Digest, isBase: false));
        try
        {
            var counters = targets.Distinct(StringComparer.Ordinal).Where(GoCounters.AreIn).ToList();
            if (counters.Count == 0)
                return [];
            var path = Path.Combine(folder.Root, FileName);
            output.WriteLine($"reading the Go coverage in {string.Join(", ", counters)}");
            var report = new BranchReport(await GoCounters.ReadAsync(counters, stop));
            await File.WriteAllLinesAsync(path, report.Format(), stop);
            output.WriteLine($"{report.Totals.LastOrDefault()}; the rest is listed in {path}");
            return [.. report.Totals, $"{FileName} lists the other branches by function"];
        }
        catch (Exception e) when (e is BadInputException or IOException or UnauthorizedAccessException
            or OperationCanceledException)
        {
            var reason = $"not listed: {e.Message} Then run {Executable.Name} coverage on the folder of the counters.";
            output.WriteLine($"Go coverage is {reason}");
            return [reason];
        }
    }
}
