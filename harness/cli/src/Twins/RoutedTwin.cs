using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Costs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Twins;

/// <summary>One side of a comparison, with a cluster for each route that has been used.</summary>
internal sealed class RoutedTwin(RunSubject subject, PlanSettings settings, string folder) : ITwin, IAsyncDisposable
{
    private readonly Dictionary<Route, BenchCluster> _larger = [];

    public ClusterTwin Direct { get; } = new(subject, settings, Path.Combine(folder, "direct"));

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        if (sequence.Route == Route.Direct)
            return await Direct.SendAsync(sequence, space, stop);
        try
        {
            var cluster = await OpenAsync(sequence.Route, stop);
            var steering = new ClusterSteering(cluster);
            foreach (var group in Enumerable.Range(1, cluster.Groups))
                await steering.LeadAsync(cluster.Nodes[sequence.Route.FindLeader(group)], group, stop);
            await using var sender = new RequestSender(cluster.Nodes[^1], TimeProvider.System)
            {
                CatchUp = steering.ReplicateAsync,
            };
            var replies = await ExitWatcher.WatchAsync(cluster.Nodes, sender.SendAsync(sequence, space, stop), stop);
            if (replies.FindIndex(reply => reply.IsError) is not (>= 0 and var failed))
                return replies;

            // A node answers with an error if the request ends the leader to which it forwards.
            await steering.AwaitExitsAsync(stop);
            return ExitWatcher.FindExit(cluster.Nodes) is { } exit
                ? [.. replies[..failed], ExitWatcher.Lose(replies[failed].Sent, exit)]
                : replies;
        }
        catch (ClusterException failure)
        {
            return [.. sequence.Requests.Take(1).Select(request => Reply.Lose(request, failure.Message))];
        }
    }

    public Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop) =>
        Direct.SendTogetherAsync(batch, stop);

    public Task DiscardAsync() => Task.WhenAll(_larger.Keys.Append(Route.Direct).ToList().Select(DiscardAsync));

    public async Task DiscardAsync(Route route)
    {
        if (route == Route.Direct)
            await Direct.DiscardAsync();
        else if (_larger.Remove(route, out var cluster))
            await cluster.DisposeAsync();
    }

    public async ValueTask DisposeAsync() => await DiscardAsync();

    /// <summary>The rollout ends with the storage envelope, because the Raft envelope needs a single group.</summary>
    public async Task<ICluster> OpenAsync(Route route, CancellationToken stop)
    {
        if (_larger.TryGetValue(route, out var open) && open.Cluster.Nodes.All(node => node.State == NodeState.Running))
            return open.Cluster;
        await DiscardAsync(route);
        var own = Path.Combine(folder, $"{route.Nodes}-{route.Groups}");
        if (Directory.Exists(own))
            Directory.Delete(own, recursive: true);
        var tuning = settings.Tuning with { Groups = route.Groups };
        var bench = await BenchCluster.StartAsync(subject, route.Nodes, tuning, settings.Defect, own, stop);
        _larger[route] = bench;
        var steering = new ClusterSteering(bench.Cluster);
        foreach (var group in Enumerable.Range(1, route.Groups))
            await steering.LeadAsync(bench.Cluster.Nodes[route.FindLeader(group)], group, stop);
        if (!settings.Unencrypted)
            await bench.RollOutAsync([RolloutAction.Bootstrap, RolloutAction.EnableStorageEnvelope], stop);
        await steering.SettleAsync(stop);
        foreach (var node in bench.Cluster.Nodes)
            await Direct.AwaitWriteAsync(node.Redis, stop);
        return bench.Cluster;
    }
}
