using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>A file system on which nobody can write for a while (FIFREEZE): who tries waits in the kernel until it goes on.</summary>
internal static class FrozenDisk
{
    /// <summary>
    /// One process does both halves, and ignores the suite's signals. It thaws when the time is up or its input is
    /// closed, which also happens if the suite is killed.
    /// </summary>
    private const string Script = """
        trap "" HUP INT TERM
        mountpoint "$0" >&2 || exit
        fsfreeze --freeze "$0" && { timeout --foreground --signal KILL "$1" cat; fsfreeze --unfreeze "$0"; }
        """;

    /// <summary>For <c>timeout</c>, zero means no limit.</summary>
    private const double LeastSeconds = 0.001;

    /// <summary>Stops it, and lets it go on after this time or at <paramref name="thaw"/>.</summary>
    /// <exception cref="IOException">This machine cannot do it.</exception>
    public static Task HoldAsync(string mount, TimeSpan duration, CancellationToken thaw)
    {
        var seconds = Math.Max(duration.TotalSeconds, LeastSeconds).ToString("0.###", CultureInfo.InvariantCulture);
        return SystemTool.RunWithInputAsync("sh", ["-c", Script, mount, seconds], thaw);
    }

    /// <summary>Lets it go on; nothing to do if it does.</summary>
    public static async Task ThawAsync(string mount)
    {
        try
        {
            await SystemTool.RunAsync("fsfreeze", "--unfreeze", mount);
        }
        catch (IOException)
        {
            // It was not stopped.
        }
    }
}
