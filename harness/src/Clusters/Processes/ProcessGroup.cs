using System.Globalization;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>
/// Runs a program and ends its descendants with it. Those that leave its process group, as under <c>timeout</c> or
/// <c>setsid</c>, are recognized by a random variable that they inherit.
/// </summary>
internal static class ProcessGroup
{
    private const long MaxLogBytes = 16 << 20;

    /// <summary>Bounds the search for descendants that keep forking or do not die.</summary>
    private const int MaxSweeps = 100;

    private static readonly TimeSpan SweepInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Runs a program, writing stdout and stderr to one size-limited log.</summary>
    public static async Task<(int Code, string? LastLine, bool IsLogCut)> RunAsync(
        ProcessCommand command, string logPath, CancellationToken stop)
    {
        using var log = new LogFile(logPath, MaxLogBytes);
        using var registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
        var tag = $"JEPSEN_PROCESS_TAG={Guid.NewGuid():N}";
        var watched = command with
        {
            Program = "sh",
            Arguments = ["-c", Watch(tag), command.Program, .. command.Arguments],
            KeepsCallerEnvironment = true,
        };
        var child = ChildProcess.Start(watched, registry, line => log.Append(line.Span));
        try
        {
            return (await child.Exited.WaitAsync(stop), child.LastLine, log.IsFull);
        }
        finally
        {
            child.Send(Signal.Kill);
            Signals.KillGroup(child.Pid);
            for (var sweep = 0; sweep < MaxSweeps && KillTagged(Encoding.ASCII.GetBytes(tag)); sweep++)
                await Task.Delay(SweepInterval, CancellationToken.None);
            await child.Exited;
        }
    }

    /// <summary>
    /// Returns a watchdog script that kills the program's descendants once the program exits. Without it, they would
    /// survive a crash of the suite.
    /// </summary>
    private static string Watch(string tag) => $"""
        (
            while kill -0 $$; do sleep 1; done
            kill -s KILL $(grep -lF {tag} /proc/[0-9]*/environ | cut -d/ -f3)
            kill -s KILL -- -$$
        ) >/dev/null 2>&1 &
        export {tag}
        exec "$0" "$@"
        """;

    private static bool KillTagged(byte[] tag)
    {
        var hasKilled = false;
        foreach (var folder in Directory.GetDirectories("/proc"))
        {
            try
            {
                hasKilled |= int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out var pid)
                    && File.ReadAllBytes($"{folder}/environ").AsSpan().IndexOf(tag) >= 0
                    && Signals.Send(pid, Signal.Kill);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // The process has ended, or belongs to another user.
            }
        }

        return hasKilled;
    }
}
