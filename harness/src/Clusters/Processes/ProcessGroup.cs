namespace Elastickv.Jepsen.Harness.Clusters.Processes;

/// <summary>Runs a program that may have children of its own, and ends them with it.</summary>
internal static class ProcessGroup
{
    private const long MaxLogBytes = 16 << 20;

    /// <summary>
    /// A shell wrapper that kills the process group once the program dies. If the suite is killed, the kernel kills
    /// only the program.
    /// </summary>
    private const string Watched =
        """(while kill -0 $$; do sleep 1; done; kill -s KILL -- -$$) >/dev/null 2>&1 & exec "$0" "$@" """;

    /// <summary>
    /// Runs a command with its output logged to a file, then kills its process group. Returns the exit code and last
    /// line.
    /// </summary>
    public static async Task<(int Code, string? LastLine)> RunAsync(
        ProcessCommand command, string logPath, CancellationToken stop)
    {
        using var log = new LogFile(logPath, MaxLogBytes);
        using var registry = ProcessRegistry.Open(ProcessRegistry.DefaultFolder);
        var watched =
            command with { Program = "sh", Arguments = ["-c", Watched, command.Program, .. command.Arguments] };
        var child = await ChildProcess.StartAsync(watched, registry, line => log.Append(line.Span));
        try
        {
            return (await child.Exited.WaitAsync(stop), child.LastLine);
        }
        finally
        {
            child.Send(Signal.Kill);
            Signals.KillGroup(child.Pid);
            await child.Exited;
        }
    }
}
