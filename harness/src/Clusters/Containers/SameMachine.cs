using Elastickv.Jepsen.Harness.Clusters.Engine;

namespace Elastickv.Jepsen.Harness.Clusters.Containers;

/// <summary>Whether an Engine's containers are processes of this machine that this user may touch.</summary>
internal static class SameMachine
{
    /// <summary>One kernel's name for itself, and for the container's network.</summary>
    private const string Names = "cat /proc/sys/kernel/random/boot_id && readlink /proc/self/ns/net";

    /// <summary>Why they are not; null if they are.</summary>
    /// <param name="engine">The Engine.</param>
    /// <param name="toolbox">A container of the toolbox that runs.</param>
    public static async Task<string?> ObstacleAsync(EngineClient engine, string toolbox, CancellationToken cancellationToken)
    {
        var inside = await engine.Containers.ExecAsync(toolbox, ["sh", "-c", Names], user: null, cancellationToken);
        var pid = await PidAsync(engine, toolbox, cancellationToken);
        return inside.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).SequenceEqual(NamesOf(pid)) ? null : "the containers run on another machine, or this user may not access their processes";
    }

    /// <summary>The first process of a container, as its machine counts.</summary>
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
