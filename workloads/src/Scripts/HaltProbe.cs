using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Tells whether a node whose process lives has stopped applying the log of one of its Raft groups.</summary>
/// <param name="askStatus">Returns the node's status in a group, counted from 0.</param>
internal sealed class HaltProbe(
    int groups,
    Func<int, CancellationToken, Task<RaftAdminStatusResponse>> askStatus,
    Func<CancellationToken, Task<IReadOnlyList<string>>> readLog)
{
    /// <summary>
    /// How often in a row a node must stand still if its log names no halt. Polls are counted, and not seconds, so that
    /// a stall of the whole machine does not count.
    /// </summary>
    private const int SilentPolls = 15;

    private const int TailLines = 2000;

    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(1);

    public TimeSpan Pause { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// An entry that each member of a group, counted from 1, should have applied. A node whose Raft loop hangs goes
    /// on reporting its last status, in which it had applied all that it knew of.
    /// </summary>
    public (int Group, ulong Index) Due { get; init; }

    public static HaltProbe Create(INode node, (int Group, ulong Index) due = default) => new(
        node.GroupAdmins.Count,
        (group, stop) => new RaftAdmin(node.GroupAdmins[group]).StatusAsync(CallTimeout, stop),
        stop => node.ReadLogTailAsync(TailLines, stop))
    {
        // A leader may take long to reach a node again after its restart.
        Due = node.LastExit is null ? due : default,
    };

    /// <summary>Checks, without waiting, whether the node has shut down a group and logged why.</summary>
    public async Task<bool> HasLoggedHaltAsync(CancellationToken stop) => await LookAsync(stop) is { IsLogged: true };

    /// <summary>Returns why the node has stopped, or null once it makes progress or has nothing to apply.</summary>
    public async Task<NodeError?> FindHaltAsync(CancellationToken stop)
    {
        var first = await LookAsync(stop);
        for (var poll = 1; first is { IsLogged: false } && poll < SilentPolls; poll++)
        {
            await Task.Delay(Pause, TimeProvider.System, stop);
            if (await LookAsync(stop) != first)
                return null;
        }

        return first is null ? null : NodeError.Of(first.Text);
    }

    private async Task<Symptom?> LookAsync(CancellationToken stop)
    {
        Symptom? found = null;
        for (var group = 0; found is null && group < groups; group++)
        {
            try
            {
                var status = await askStatus(group, stop);
                var due = group + 1 == Due.Group && status.LeaderId.Length > 0 ? Due.Index : 0;
                if (status.State == RaftAdminState.Shutdown)
                    found = await ReadHaltAsync() ?? new($"a Raft group has shut down (group {group + 1})");
                else if (status.AppliedIndex < Math.Max(status.CommitIndex, due))
                    found = new($"it no longer applies its log (group {group + 1}, entry {status.AppliedIndex + 1})");
            }
            catch (GrpcException error) when (error.Status == GrpcStatus.DeadlineExceeded)
            {
                found = new($"it no longer reports its Raft status (group {group + 1})");
            }
            catch (GrpcException error)
            {
                // The ports of a node that is still starting are closed too.
                found = error.Status == GrpcStatus.Unavailable ? await ReadHaltAsync() : null;
            }
        }

        return found;

        async Task<Symptom?> ReadHaltAsync() =>
            (await readLog(stop)).LastOrDefault(LogLines.EngineStop.IsMatch) is { } line
                ? new(line, IsLogged: true)
                : null;
    }

    private sealed record Symptom(string Text, bool IsLogged = false);
}
