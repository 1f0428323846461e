using System.Net;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Costs;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Twins;

/// <summary>A cluster of one node, so that no reply depends on an election or on forwarding.</summary>
internal sealed class ClusterTwin(RunSubject subject, PlanSettings settings, string folder) : ITwin, IAsyncDisposable
{
    /// <summary>On two cores, elastickv refuses a fifth script at a time.</summary>
    private const int Clients = 4;

    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(40), Pause = TimeSpan.FromMilliseconds(500);

    private BenchCluster? _cluster;

    /// <summary>Returns a cluster that has acknowledged a write.</summary>
    /// <exception cref="ClusterException">None can be started.</exception>
    public async Task<ICluster> OpenAsync(CancellationToken stop)
    {
        if (_cluster?.Cluster is { Nodes: [{ State: NodeState.Running }] } running)
            return running;
        await DiscardAsync();
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        _cluster = await BenchCluster.StartAsync(subject, 1, settings.Tuning, settings.Defect, folder, stop);
        var redis = await _cluster.FindLeaderAsync(stop);
        if (!settings.Unencrypted)
            await _cluster.EncryptAsync(stop);
        await AwaitWriteAsync(redis, stop);
        return _cluster.Cluster;
    }

    /// <exception cref="ClusterException">The node acknowledges none in time.</exception>
    public async Task AwaitWriteAsync(IPEndPoint redis, CancellationToken stop)
    {
        var (time, began) = (TimeProvider.System, TimeProvider.System.GetTimestamp());
        while (await ProbeWrite.TimeAsync(redis, ProbeWrite.Key, ReadyTimeout, time, stop) is null)
        {
            if (time.GetElapsedTime(began) > ReadyTimeout)
                throw new ClusterException($"{subject.Node} takes no writes: investigate with rollout --faults none.");
            await Task.Delay(Pause, time, stop);
        }
    }

    public async Task<List<Reply>> SendAsync(RequestSequence sequence, string space, CancellationToken stop)
    {
        var node = (await OpenAsync(stop)).Nodes[0];
        return await ExitWatcher.WatchAsync([node], SendToAsync(node, sequence, space, stop), stop);
    }

    public async Task<List<Reply>[]> SendTogetherAsync(
        IReadOnlyList<(RequestSequence Sequence, string Space)> batch, CancellationToken stop)
    {
        var node = (await OpenAsync(stop)).Nodes[0];
        var replies = new List<Reply>[batch.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = Clients, CancellationToken = stop };
        var sending = Parallel.ForAsync(0, batch.Count, options, async (at, token) =>
            replies[at] = await SendToAsync(node, batch[at].Sequence, batch[at].Space, token));
        await ExitWatcher.LimitMemoryAsync([node], sending, stop);
        await sending;
        return replies;
    }

    public async Task DiscardAsync()
    {
        if (Interlocked.Exchange(ref _cluster, null) is { } cluster)
            await cluster.DisposeAsync();
    }

    public async ValueTask DisposeAsync() => await DiscardAsync();

    private static async Task<List<Reply>> SendToAsync(
        INode node, RequestSequence sequence, string space, CancellationToken stop)
    {
        await using var sender = new RequestSender(node, TimeProvider.System);
        return await sender.SendAsync(sequence, space, stop);
    }
}
