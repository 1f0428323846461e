using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Holds the nodes, state and outcome of the current lifecycle test step, and provides waits with timeouts.
/// </summary>
internal sealed class LifeContext(ICluster cluster, ImmutableArray<LifeNode> nodes, TimeProvider time)
{
    public const string NoAnswer = "no answer";

    private const int MaxPauseMilliseconds = 60;

    private static readonly TimeSpan ShortTimeout = TimeSpan.FromSeconds(1), ExitTimeout = TimeSpan.FromSeconds(10);

    public required LifeState State { get; set; }

    public required CancellationToken Stop { get; init; }

    /// <summary>The timeout of each call and wait, shortened after the step's first timeout.</summary>
    public required TimeSpan Timeout { get => Outcome[LifeOutcome.Stuck].Count > 0 ? ShortTimeout : field; init; }

    public LifeOutcome Outcome { get; } = new();

    public ICluster Cluster => cluster;

    public ImmutableArray<LifeNode> Nodes => nodes;

    public Life Life => State.Life!;

    /// <summary>The node that faults strike and whose disk is audited.</summary>
    public LifeNode Subject => nodes[^1];

    public LifeNode Leader { get; set; } = nodes[0];

    /// <summary>Whether the first node runs and no node has failed.</summary>
    public bool CanServe => nodes[0].IsRunning && !nodes.Any(node => node.HasFailed);

    /// <summary>Formats a gRPC error without addresses, ids and log positions.</summary>
    public static string Describe(GrpcException error) => error.Status switch
    {
        GrpcStatus.DeadlineExceeded or GrpcStatus.Canceled => NoAnswer,
        GrpcStatus.Unimplemented => LifeOutcome.Unimplemented,
        _ => $"{error.Status}: {ErrorSignature.Of(error.Message)}",
    };

    /// <summary>Awaits a call, and returns <see cref="LifeOutcome.Accepted"/> or its error.</summary>
    public static async Task<string> AnswerAsync(Task call)
    {
        try
        {
            await call;
            return LifeOutcome.Accepted;
        }
        catch (GrpcException error)
        {
            return Describe(error);
        }
    }

    public Task SleepAsync(int milliseconds) => Task.Delay(TimeSpan.FromMilliseconds(milliseconds), time, Stop);

    /// <summary>Polls until nothing is pending or a node has failed. A time-out is recorded in the outcome.</summary>
    /// <param name="findPending">Returns what has not happened yet, or null.</param>
    public async Task WaitAsync(Func<Task<string?>> findPending)
    {
        var (began, timeout) = (time.GetTimestamp(), Timeout);
        for (var pause = 4; CanServe && await findPending() is { } pending; pause += pause / 2)
        {
            if (time.GetElapsedTime(began) > timeout)
            {
                Outcome.Add(LifeOutcome.Stuck, Outcome[LifeOutcome.Stuck].Count == 0 ? [pending] : []);
                return;
            }

            await SleepAsync(pause = Math.Min(pause, MaxPauseMilliseconds));
        }
    }

    /// <summary>Waits until each running node serves, knows its leader and has applied the whole log.</summary>
    /// <param name="awaitsRegistration">Whether each must also have registered its epoch under the keys in use.</param>
    public async Task SettleAsync(bool awaitsRegistration)
    {
        await WaitAsync(FindLagAsync);
        if (!awaitsRegistration || State.Audit.Phases.Length < 2)
            return;
        await WaitAsync(FindUnregisteredAsync);
        await WaitAsync(FindLagAsync);
    }

    /// <summary>
    /// Waits for halted nodes to exit. Kills the healthy nodes first, since their open streams block the exit (U-50).
    /// </summary>
    public async Task EndFailedAsync()
    {
        if (!nodes.Any(node => node.HasFailed))
            return;
        foreach (var node in nodes.Where(node => !node.HasFailed))
            await node.Node.KillAsync(Stop);
        var pause = TimeSpan.FromMilliseconds(20);
        await Repeat.UntilAsync(_ => Task.FromResult(!nodes.Any(one => one.IsRunning)), pause, ExitTimeout, time, Stop);
        foreach (var node in nodes)
            await node.Node.KillAsync(Stop);
    }

    private async Task<string?> FindLagAsync()
    {
        var running = nodes.Where(node => node.IsRunning).ToList();
        for (var group = 0; group < cluster.Groups; group++)
        {
            var all = await Task.WhenAll(running.Select(node => node.FindStatusAsync(group, Timeout, Stop)));
            var at = Array.FindIndex(all, status => status?.State == RaftAdminState.Leader);
            if (at < 0)
                return "no node leads";
            Leader = running[at];
            if (!all.All(status => status?.LeaderId.Length > 0 && status.AppliedIndex >= all[at]!.LastLogIndex))
                return "the node does not catch up";
        }

        var answers = await Task.WhenAll(running.Select(node => node.PingAsync(Timeout, Stop)));
        return answers.Contains(false) ? "the Redis port does not answer" : null;
    }

    private async Task<string?> FindUnregisteredAsync()
    {
        foreach (var node in nodes.Where(node => node.IsRunning && (node != Subject || State.Flags.Without.IsEmpty)))
        {
            if (await node.ReadSidecarAsync(Stop) is not { } own)
                continue;
            var asking = Leader.Encryption.ResyncSidecarAsync(node.FullId, Timeout, Stop);

            // A leader that cannot report its registry leaves nothing to wait for.
            if (await AnswerAsync(asking) != LifeOutcome.Accepted)
                return null;
            var known = (await asking).WriterRegistryForCaller;
            if ((own.StorageEnvelopeActive && Lacks(own.ActiveStorage))
                || (own.RaftCutover != 0 && Lacks(own.ActiveRaft)))
                return $"{node.Id} does not register";

            bool Lacks(uint key) =>
                !known.TryGetValue(key, out var epoch) || epoch < own.Keys.GetValueOrDefault(key)?.LocalEpoch;
        }

        return null;
    }
}
