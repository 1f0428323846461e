using System.Security.Cryptography;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Rollouts;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Cli.Bench;

/// <summary>A cluster without faults and without links, under load at its leader.</summary>
internal sealed class BenchCluster(ProcessCluster cluster, NodeBenchOptions options) : IAsyncDisposable
{
    private static readonly TimeSpan LeaderLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan StepLimit = TimeSpan.FromSeconds(20);

    private readonly ClusterControl _control = new(cluster, TimeProvider.System);

    public static async Task<BenchCluster> StartAsync(NodeBenchOptions options, string folder, CancellationToken cancellationToken)
    {
        var cluster = await ProcessCluster.CreateAsync(
            new ProcessClusterOptions { NodeBinary = options.NodeBinary, RunDirectory = folder, HasLinks = false }, TimeProvider.System, cancellationToken);
        try
        {
            await cluster.StartAsync(cancellationToken);
            return new BenchCluster(cluster, options);
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Takes the cluster through the whole rollout.</summary>
    public async Task EncryptAsync(CancellationToken cancellationToken)
    {
        var timeline = new Timeline(new RunClock(TimeProvider.System), _ => { });
        var driver = new RolloutDriver(_control, RolloutCalls.Create(cluster, _control), timeline, new PhaseLog(timeline), TimeProvider.System);
        foreach (var action in RolloutAction.InOrder)
        {
            if (!await driver.TakeAsync(action, StepLimit, () => { }, cancellationToken))
                throw new ClusterException(
                    $"the rollout step {action} failed: investigate with elastickv-jepsen rollout --faults none.");
        }
    }

    /// <param name="kind">Which of the workloads' clients; null for a load that costs as little as it can.</param>
    public Task<LoadResult> SetAsync(TimeSpan lasts, CancellationToken cancellationToken, ClientKind? kind = null) =>
        LoadAsync(client => RespCommand.Of("SET", Key(client)).With(RandomNumberGenerator.GetBytes(options.ValueBytes)), lasts, kind, cancellationToken);

    /// <param name="kind">See <see cref="SetAsync"/>.</param>
    public Task<LoadResult> GetAsync(TimeSpan lasts, CancellationToken cancellationToken, ClientKind? kind = null) =>
        LoadAsync(client => RespCommand.Of("GET", Key(client)), lasts, kind, cancellationToken);

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    private async Task<LoadResult> LoadAsync(Func<int, RespCommand> next, TimeSpan lasts, ClientKind? kind, CancellationToken cancellationToken)
    {
        var leader = await _control.FindLeaderAsync(LeaderLimit, cancellationToken)
            ?? throw new ClusterException(
                "the cluster has no leader: investigate with elastickv-jepsen rollout --faults none.");
        if (kind is { } library)
            return await new ClientLoad(leader.Redis, library, options.Clients, lasts).RunAsync(next, cancellationToken);
        return await Task.Run(() => new ClosedLoad(leader.Redis, options.Clients, lasts).Run(next, cancellationToken), cancellationToken);
    }

    private static string Key(int client) => $"bench:{client}";
}
