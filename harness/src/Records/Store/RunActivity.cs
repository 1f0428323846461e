namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Finds signs that a run is in use by something that does not hold its <see cref="RunLock"/>.</summary>
internal static class RunActivity
{
    /// <summary>
    /// How long after its last write a run without a verdict counts as active, since older releases take no lock.
    /// </summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromHours(1);

    private const string MountTable = "/proc/self/mounts";

    /// <summary>Returns why the run's files must not be modified, or null if they may be.</summary>
    public static string? Find(RunFolder run, DateTimeOffset now)
    {
        var files = new DirectoryInfo(run.Root).GetFiles();
        if (!File.Exists(run.Verdict) && files.Any(file => now.UtcDateTime - file.LastWriteTimeUtc < QuietTime))
            return "it has no verdict and may still be running";
        if (files.Any(file => file.Extension == ".lock" && IsLocked(file)))
            return "it is being shrunk";
        return HasMount(run) ? "a node's disk is still mounted in it; run clean first" : null;
    }

    private static bool IsLocked(FileInfo file)
    {
        try
        {
            file.OpenRead().Dispose();
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    /// <summary>
    /// Checks whether anything is mounted in the run's folder. Matches only <c>NAME/TIME</c>, because the store's path
    /// may contain symlinks.
    /// </summary>
    private static bool HasMount(RunFolder run) => File.Exists(MountTable) && File.ReadLines(MountTable).Any(line =>
        line.Split(' ') is [_, var point, ..] && $"{point}/".Contains($"/{run.Label}/", StringComparison.Ordinal));
}
