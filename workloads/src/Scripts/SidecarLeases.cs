using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Stops a node at each read of its sidecar, through file leases. Disposing lets every reader go on.</summary>
/// <param name="content">What the sidecar holds.</param>
/// <exception cref="NotSupportedException">The node is in a container, or the file system has no leases.</exception>
internal sealed class SidecarLeases(StepContext step, ScriptedNode node, byte[] content) : IDisposable
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(5);

    private readonly List<HeldFile> _held = [];

    public string Path { get; } = node.LocalSidecar ?? throw new NotSupportedException("file leases");

    /// <summary>The file that the next reader finds.</summary>
    public HeldFile? Gate { get; private set; }

    /// <summary>Replaces the sidecar with a leased file. A reader that already waits keeps the file it found.</summary>
    public void Install(byte[]? other = null) => _held.Add(Gate = HeldFile.Install(Path, other ?? content));

    /// <summary>Traps the task that reads the sidecar every second, so that later reads are the step's.</summary>
    public async Task ParkTimerAsync()
    {
        Install();
        await Repeat.UntilAsync(
            _ => Task.FromResult(Gate!.IsWanted), Poll, 2 * StepContext.TimerPeriod, TimeProvider.System, step.Stop);
    }

    /// <summary>Lets reads pass until the one that is aimed at, which then waits. No later read is stopped.</summary>
    /// <param name="taking">The step that reads. It must <see cref="Install"/> the first file.</param>
    /// <param name="odd">What a numbered read finds in place of the content.</param>
    /// <returns>The file on which that read waits; null if the step made no such read.</returns>
    public async Task<HeldFile?> CatchAsync(ReadAim aim, Task taking, byte[]? odd = null)
    {
        for (var read = 1; ; read++)
        {
            while (Gate?.IsWanted != true && !taking.IsCompleted)
                await Task.Delay(Poll, TimeProvider.System, step.Stop);
            if (taking.IsCompleted)
                return null;
            var isLogged = aim is { IsCheck: true } or { Number: null } && await HasLoggedKeyChangeAsync();
            var isLast = aim.Number is null ? isLogged : read == aim.Number;
            var waited = Gate!;
            Install(read + 1 == aim.Number ? odd : null);
            if (isLast)
                Gate!.Dispose();
            if (isLast && !(aim.IsCheck && isLogged))
                return waited;
            waited.Dispose();
            if (isLast)
                return null;
        }
    }

    public void Dispose() => _held.ForEach(file => file.Dispose());

    /// <summary>Checks whether the node's Raft log has gained a key change since the last step.</summary>
    private async Task<bool> HasLoggedKeyChangeAsync() =>
        await new LoggedKeyChanges(step, node).FindNewAsync() is not null;
}
