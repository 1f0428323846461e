using System.Globalization;

namespace Elastickv.Jepsen.Harness.Clusters.Volumes;

/// <summary>Freezes a file system (FIFREEZE), which blocks writers in the kernel until it is thawed.</summary>
internal static class FrozenDisk
{
    /// <summary>
    /// A script that freezes and thaws in one process, ignoring the suite's signals. It thaws on timeout or when its
    /// input closes, as when the suite is killed.
    /// </summary>
    private const string Script = """
        trap "" HUP INT TERM
        mountpoint "$0" >&2 || exit
        fsfreeze --freeze "$0" && { timeout --foreground --signal KILL "$1" cat; fsfreeze --unfreeze "$0"; }
        """;

    /// <summary>The minimum freeze duration, since <c>timeout</c> treats zero as unlimited.</summary>
    private const double LeastSeconds = 0.001;

    /// <summary>Freezes the file system until the duration passes or <paramref name="thaw"/> is cancelled.</summary>
    /// <exception cref="IOException">This machine cannot do it.</exception>
    public static Task HoldAsync(string mount, TimeSpan duration, CancellationToken thaw)
    {
        var seconds = Math.Max(duration.TotalSeconds, LeastSeconds).ToString("0.###", CultureInfo.InvariantCulture);
        return SystemTool.RunWithInputAsync("sh", ["-c", Script, mount, seconds], thaw);
    }

    /// <summary>Thaws the file system if it is frozen.</summary>
    public static async Task ThawAsync(string mount)
    {
        try
        {
            await SystemTool.RunAsync("fsfreeze", "--unfreeze", mount);
        }
        catch (IOException)
        {
            // It was not frozen.
        }
    }
}
