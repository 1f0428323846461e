using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Scripts;

/// <summary>Detects node exits caused by requests, and kills a node that has halted or uses too much memory.</summary>
internal static class ExitWatcher
{
    private const long MaxResidentBytes = 3L << 30;
    private const int MaxPolls = 15;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);
    private static readonly NodeError TooLarge = new("killed with over 3 GiB of memory", "out of memory");

    /// <summary>The errors of the nodes that were killed because they had halted.</summary>
    private static readonly ConditionalWeakTable<NodeExit, NodeError> Halts = [];

    /// <summary>Awaits the replies and attributes lost ones to a node exit, if any.</summary>
    public static async Task<List<Reply>> WatchAsync(
        IReadOnlyList<INode> running, Task<List<Reply>> sending, CancellationToken stop)
    {
        var error = await LimitMemoryAsync(running, sending, stop);

        // A dying node closes its connections before its exit is seen.
        var replies = await sending;
        for (var poll = 0; error is null && poll < MaxPolls && replies is [.., { IsLost: true }]; poll++)
        {
            await Task.Delay(Poll, TimeProvider.System, stop);
            error = FindExit(running);
        }

        if (error is null && replies is [.., { IsLost: true }])
        {
            await EndHaltedAsync(running.Where(node => node.State == NodeState.Running), stop);
            error = FindExit(running);
        }

        return replies.ConvertAll(one => one.IsLost && error is not null ? Lose(one.Sent, error) : one);
    }

    /// <summary>
    /// Kills any node that exceeds the memory limit until <c>sending</c> completes. Returns the resulting error, or
    /// null.
    /// </summary>
    public static async Task<NodeError?> LimitMemoryAsync(
        IReadOnlyList<INode> running, Task sending, CancellationToken stop)
    {
        NodeError? error = null;
        while (await Task.WhenAny(sending, Task.Delay(Poll, TimeProvider.System, CancellationToken.None)) != sending)
        {
            foreach (var node in running.Where(node => node.Meter is not null))
            {
                if (await node.Meter!.ReadProcessAsync(stop) is not { ResidentBytes: > MaxResidentBytes })
                    continue;
                await node.KillAsync(stop);
                error = TooLarge;
            }
        }

        return error;
    }

    /// <summary>Kills the nodes that live but have halted. Each then counts as having exited by itself.</summary>
    /// <param name="due">See <see cref="HaltProbe.Due"/>.</param>
    public static async Task EndHaltedAsync(
        IEnumerable<INode> running, CancellationToken stop, (int Group, ulong Index) due = default)
    {
        var found = await Task.WhenAll(running.Select(
            async node => (Node: node, Halt: await HaltProbe.Create(node, due).FindHaltAsync(stop))));
        foreach (var (node, halt) in found.Where(one => one.Halt is not null))
        {
            await node.KillAsync(stop);
            Halts.AddOrUpdate(node.LastExit!, halt!);
        }
    }

    /// <summary>Returns the error of the first node that exited unexpectedly, or null.</summary>
    public static NodeError? FindExit(IEnumerable<INode> nodes) => nodes
        .Where(node => node.State != NodeState.Running)
        .Select(node => node.LastExit).OfType<NodeExit>()
        .Select(exit => !exit.Requested ? ReadError(exit) : Halts.TryGetValue(exit, out var halt) ? halt : null)
        .FirstOrDefault(error => error is not null);

    public static NodeError ReadError(NodeExit exit) =>
        NodeStops.ReadError(exit.ExitCode, exit.Output, exit.LastLine ?? "");

    /// <summary>Makes an exit the reply to a request, with which it is then judged.</summary>
    public static Reply Lose(Request sent, NodeError error)
    {
        ActiveTrial.Current.Judge(error.Signature);
        return Reply.CreateLost(sent, $"the node exited: {error.Signature}") with { Exit = error };
    }
}
