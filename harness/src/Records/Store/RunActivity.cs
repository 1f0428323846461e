namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Finds signs that a run is in use by something that does not hold its <see cref="RunLock"/>.</summary>
internal static class RunActivity
{
    /// <summary>A run without a verdict that was written to this recently may be one of an older suite, which takes no lock.</summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromHours(1);

    private const string MountTable = "/proc/self/mounts";

    /// <summary>Why the run's files must stay as they are; null if nothing speaks against changing them.</summary>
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

    /// <summary>Compares only the run's name and time, because the way to the store may lead through links.</summary>
    private static bool HasMount(RunFolder run) => File.Exists(MountTable) && File.ReadLines(MountTable).Any(line =>
        line.Split(' ') is [_, var point, ..] && $"{point}/".Contains($"/{run.Label}/", StringComparison.Ordinal));
}
