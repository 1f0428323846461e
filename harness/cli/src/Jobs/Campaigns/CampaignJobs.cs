using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>What <c>--jobs</c> needs besides the runner.</summary>
internal static class CampaignJobs
{
    /// <summary>All clusters sync their logs to one disk, however many cores there are.</summary>
    public const int MaxByDefault = 4;

    private const int Max = 64;

    /// <exception cref="BadInputException">The number is out of range.</exception>
    public static int Check(int jobs) => jobs is >= 1 and <= Max
        ? jobs
        : throw new BadInputException($"--jobs {jobs} is out of range: use a number from 1 to {Max}.");

    /// <summary>
    /// The number of jobs for which the campaign in this folder chose its runs. It is recorded at the first start, so
    /// that a nightly campaign keeps its runs when it is resumed with another number.
    /// </summary>
    public static int Planned(CampaignFolder folder, int jobs)
    {
        var path = Path.Combine(folder.Root, "jobs");
        if (File.Exists(path) && int.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var planned))
            return Check(planned);
        File.WriteAllText(path, jobs.ToString(CultureInfo.InvariantCulture));
        return jobs;
    }

    /// <summary>
    /// Checking a run keeps a pool thread busy on every core. The clients and links of the other clusters must not
    /// wait until the pool grows.
    /// </summary>
    public static void ReserveThreads(int jobs)
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        if (jobs > 1)
            ThreadPool.SetMinThreads(Math.Max(workers, jobs * (Environment.ProcessorCount + 2)), completions);
    }
}
