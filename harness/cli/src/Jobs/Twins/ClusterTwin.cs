using System.Net;
using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>
/// One build's cluster in a differential test, laid out as <c>Route</c> specifies. Leaders are fixed, so replies do not
/// depend on elections.
/// </summary>
internal sealed class ClusterTwin(RunSubject subject, PlanSettings settings, string folder) : IAsyncDisposable
{
    public const int Clients = 32;

    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(40), Pause = TimeSpan.FromMilliseconds(500);

    private readonly List<NodeError> _exits = [];
    private ICluster? _cluster;

    /// <summary>Whether the cluster has started, and no exit of it has been recorded.</summary>
    private bool _isWatched;

    public Route Route { get; init; } = Route.Direct;

    public int RunningNodes => _cluster is null ? 0 : Route.Nodes;

    /// <summary>Returns a cluster that has acknowledged a write.</summary>
    /// <exception cref="ClusterException">None can be started.</exception>
    public async Task<ICluster> OpenAsync(CancellationToken stop) => _cluster is { } open && IsUp(open)
        ? open
        : await new Deadline($"the set-up of {subject.Node}", Deadline.StepLimit).RunAsync(SetUpAsync, stop);

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var cluster = await OpenAsync(stop);
        var steering = Route.Nodes > 1 ? await SteerAsync(cluster, stop) : null;
        var sending = SendToAsync(cluster, steering, sequence, space, stop);
        var replies = await ExitWatcher.WatchAsync(cluster.Nodes, sending, stop);
        if (steering is null || replies.FindIndex(reply => reply.IsError) is not (>= 0 and var failed))
            return replies;

        // A node answers with an error if the request ends the leader to which it forwards.
        await steering.AwaitExitsAsync(stop);
        return ExitWatcher.FindExit(cluster.Nodes) is { } exit
            ? [.. replies[..failed], ExitWatcher.Lose(replies[failed].Sent, exit)]
            : replies;
    }

    /// <summary>
    /// Sends sequences concurrently. After a lost reply, the remaining ones are skipped and get empty results.
    /// </summary>
    public async Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
    {
        var cluster = await OpenAsync(stop);
        var steering = Route.Nodes > 1 ? await SteerAsync(cluster, stop) : null;
        var (replies, next) = (batch.Select(_ => new List<Reply>()).ToArray(), -1);
        List<Reply> lost = [];
        await ExitWatcher.WatchAsync(cluster.Nodes, SendAllAsync(), stop);
        if (steering is not null)
            await steering.AwaitExitsAsync(stop);
        return replies;

        async Task<List<Reply>> SendAllAsync()
        {
            await Task.WhenAll(Enumerable.Range(0, Clients).Select(_ => Task.Run(SendEachAsync, stop)));
            return lost;
        }

        async Task SendEachAsync()
        {
            while (Volatile.Read(ref lost) is [] && Interlocked.Increment(ref next) is var at && at < batch.Count)
            {
                var own = await SendToAsync(cluster, steering, batch[at].Sequence, batch[at].Space, stop);
                replies[at] = own is [var first, ..] && !IsUp(cluster) ? [Reply.CreateLost(first.Sent, "an exit")] : own;
                if (replies[at] is [.., { IsLost: true }])
                    Volatile.Write(ref lost, replies[at]);
            }
        }
    }

    /// <summary>Returns and clears the recorded node exits, at most one per started cluster.</summary>
    public List<NodeError> TakeExits()
    {
        RecordExit();
        List<NodeError> all = [.. _exits];
        _exits.Clear();
        all.ForEach(exit => ActiveTrial.Current.Judge(exit.Signature));
        return all;
    }

    public async Task DiscardAsync()
    {
        RecordExit();
        if (Interlocked.Exchange(ref _cluster, null) is { } cluster)
            await cluster.DisposeAsync();
    }

    public async ValueTask DisposeAsync() => await DiscardAsync();

    private static bool IsUp(ICluster cluster) => cluster.Nodes.All(node => node.State == NodeState.Running);

    private static async Task<List<Reply>> SendToAsync(
        ICluster cluster, ScriptedCluster? steering, RequestSequence sequence, string space, CancellationToken stop)
    {
        await using var sender = new RequestSender(cluster.Nodes[^1], TimeProvider.System)
        {
            CatchUp = token => steering is null || !IsUp(cluster) ? Task.CompletedTask : steering.CatchUpAsync(token),
        };
        return await sender.SendAsync(sequence, space, stop);
    }

    private async Task<ICluster> SetUpAsync(CancellationToken stop)
    {
        await DiscardAsync();
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        var own = Route == Route.Direct ? settings : settings with
        {
            Groups = Route.Groups,
            NodeArgs =
                Route.Ranges is { } all
                    ? settings.NodeArgs.Insert(0, $"--{Flags.ShardRanges}={all}")
                    : settings.NodeArgs,
            NodeSettings = Route.Setting is null ? settings.NodeSettings : settings.NodeSettings.Add(Route.Setting),
        };

        // A request file chooses its keys by the groups that they are in, whatever runs avoid.
        var tuning = own.Tuning with { SpreadsOnlyRegisters = false };
        _cluster = await PlainCluster.StartAsync(subject, Route.Nodes, tuning, own.Defect, folder, stop);
        _isWatched = true;
        var steering = await SteerAsync(_cluster, stop);

        // The Raft envelope needs a single group.
        var isLone = _cluster is { Nodes.Count: 1, Groups: 1 };
        IEnumerable<string> steps =
            isLone ? RolloutAction.InOrder : [RolloutAction.Bootstrap, RolloutAction.EnableStorageEnvelope];
        await steering.RollOutAsync(settings.Unencrypted ? [] : steps, stop);
        if (!isLone)
            await (settings.Unencrypted ? steering.ReplicateAsync(stop) : steering.SettleAsync(stop));
        foreach (var node in _cluster.Nodes)
            await AwaitWriteAsync(node.Redis, stop);
        return _cluster;
    }

    private void RecordExit()
    {
        if (!_isWatched || ExitWatcher.FindExit(_cluster?.Nodes ?? []) is not { } exit)
            return;
        _exits.Add(exit);
        _isWatched = false;
    }

    private async Task<ScriptedCluster> SteerAsync(ICluster cluster, CancellationToken stop)
    {
        var steering = new ScriptedCluster(cluster);
        foreach (var group in Enumerable.Range(1, cluster.Groups))
            await steering.LeadAsync(cluster.Nodes[Route.FindLeader(group)], group, stop);
        return steering;
    }

    private async Task AwaitWriteAsync(IPEndPoint redis, CancellationToken stop)
    {
        var (time, began) = (TimeProvider.System, TimeProvider.System.GetTimestamp());
        while (await ProbeWrite.TimeAsync(redis, Route.ProbeKey, ReadyTimeout, time, stop) is null)
        {
            if (time.GetElapsedTime(began) > ReadyTimeout)
                throw new ClusterException($"{subject.Node} takes no writes: investigate with rollout --faults none.");
            await Task.Delay(Pause, time, stop);
        }
    }
}
