using System.Globalization;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Chooses, validates and records <c>--jobs</c>, the most runs at a time.</summary>
internal static class CampaignJobs
{
    /// <summary>The cap on the default job count, since all clusters fsync to one disk.</summary>
    public const int MaxByDefault = 4;

    private const int Max = 64;

    /// <exception cref="BadInputException">The number is out of range.</exception>
    public static int Check(int jobs) => jobs is >= 1 and <= Max
        ? jobs
        : throw new BadInputException($"--jobs {jobs} is out of range: use a number from 1 to {Max}.");

    /// <summary>
    /// Returns the <c>--jobs</c> value saved at the campaign's first start, saving it if absent. A resumed nightly
    /// campaign thus plans the same runs.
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
    /// Raises the thread pool's minimum, so that checking one run on every core does not starve other clusters' clients
    /// and links.
    /// </summary>
    public static void ReserveThreads(int jobs)
    {
        ThreadPool.GetMinThreads(out var workers, out var completions);
        if (jobs > 1)
            ThreadPool.SetMinThreads(Math.Max(workers, jobs * (Environment.ProcessorCount + 2)), completions);
    }
}
