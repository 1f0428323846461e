using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Checks whether a Docker Engine's containers are local processes that the current user can access.</summary>
internal static class SameMachine
{
    /// <summary>A command that prints the kernel's boot id and the container's network namespace id.</summary>
    private const string Names = "cat /proc/sys/kernel/random/boot_id && readlink /proc/self/ns/net";

    /// <summary>Returns why the containers are not accessible local processes, or null if they are.</summary>
    /// <param name="toolbox">A running toolbox container.</param>
    public static async Task<string?> FindUnsupportedReasonAsync(EngineClient engine, string toolbox, CancellationToken cancellationToken)
    {
        var inside = await engine.Containers.ExecAsync(toolbox, ["sh", "-c", Names], user: null, cancellationToken);
        var pid = await PidAsync(engine, toolbox, cancellationToken);
        return inside.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).SequenceEqual(NamesOf(pid))
            ? null
            : "the containers run on another machine, or this user may not access their processes";
    }

    /// <summary>Returns the host PID of a container's init process.</summary>
    public static async Task<int> PidAsync(EngineClient engine, string container, CancellationToken cancellationToken) =>
        (int)(await engine.Containers.InspectAsync(container, cancellationToken)).State!.Pid;

    private static IEnumerable<string?> NamesOf(int pid)
    {
        try
        {
            return [File.ReadAllText("/proc/sys/kernel/random/boot_id").Trim(), new FileInfo($"/proc/{pid}/ns/net").LinkTarget];
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
