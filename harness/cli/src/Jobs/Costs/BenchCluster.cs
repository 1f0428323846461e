using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Scripts;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>A cluster for benchmarks, without faults or proxied links.</summary>
internal sealed class BenchCluster(ICluster cluster) : IAsyncDisposable
{
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Environment variables that make the reference node JIT-optimize during warm-up rather than during measurement.
    /// Other nodes ignore them.
    /// </summary>
    private static readonly ImmutableSortedDictionary<string, string> EarlyOptimization =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal)
            .Add("DOTNET_TC_CallCountThreshold", "1E")
            .Add("DOTNET_TC_CallCountingDelayMs", "0");

    private readonly ClusterControl _control = new(cluster, TimeProvider.System);

    public ICluster Cluster => cluster;

    /// <summary>Starts three nodes whose speed is to be measured.</summary>
    public static async Task<BenchCluster> StartAsync(
        RunSubject node, NodeTuning tuning, string? defect, string folder, CancellationToken cancellationToken)
    {
        tuning = tuning with { ExtraVariables = EarlyOptimization.SetItems(tuning.ExtraVariables) };
        return new(await PlainCluster.StartAsync(node, 3, tuning, defect, folder, cancellationToken));
    }

    public static Func<int, RespCommand> Set(int bytes, int firstKey = 0) =>
        client => RespCommand.Of("SET", Key(firstKey + client)).With(RandomNumberGenerator.GetBytes(bytes));

    public static RespCommand Get(int client) => RespCommand.Of("GET", Key(client));

    /// <summary>Takes the cluster through the whole rollout.</summary>
    public Task EncryptAsync(CancellationToken cancellationToken) =>
        new ScriptedCluster(cluster).RollOutAsync(RolloutAction.InOrder, cancellationToken);

    public async Task<IPEndPoint> FindLeaderAsync(CancellationToken cancellationToken) =>
        (await _control.FindLeaderAsync(LeaderTimeout, cancellationToken))?.Redis ?? throw new ClusterException(
            "the cluster has no leader: investigate with elastickv-jepsen rollout --faults none.");

    /// <summary>Returns the nodes' total CPU seconds, or NaN if unavailable.</summary>
    /// <exception cref="ClusterException">A node has exited, which would make the others look faster.</exception>
    public async Task<double> ReadCpuAsync(CancellationToken cancellationToken)
    {
        if (cluster.Nodes.FirstOrDefault(node => node.State != NodeState.Running) is { } down)
            throw new ClusterException($"{down.Id} exited under load: {down.LastExit?.LastLine}");
        var uses = await Task.WhenAll(cluster.Nodes.Select(node => node.Meter!.ReadProcessAsync(cancellationToken)));
        return uses.Sum(use => use?.CpuSeconds ?? double.NaN);
    }

    public ValueTask DisposeAsync() => cluster.DisposeAsync();

    private static string Key(int client) => $"bench:{client}";
}
