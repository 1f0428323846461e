using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Cli.Rollouts;

/// <summary>The cluster of a run that is over and judged, started once more for a look around, until somebody ends it.</summary>
internal static class KeptCluster
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(30);

    /// <summary>Starts the nodes, says how to reach each, and waits for Ctrl-C. The caller disposes of the cluster.</summary>
    public static async Task ShowAsync(ICluster cluster, string kek, TextWriter output, Signals signals)
    {
        // Who stopped the run has used up the first request.
        var end = signals.Stop.IsCancellationRequested ? signals.Abandon : signals.Stop;
        signals.Answer = _ => output.WriteLine("Removing the cluster: a few seconds.");
        var starting = Task.WhenAll(cluster.Nodes.Select(node => node.StartAsync(StartLimit, end)));
        await ((Task)starting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (end.IsCancellationRequested)
            return;
        var starts = await starting;
        await output.WriteLineAsync();
        await output.WriteLineAsync("The cluster is running again, with the disks that were captured:");
        foreach (var (node, start) in cluster.Nodes.Zip(starts))
            await output.WriteLineAsync($"  {node.Id}  {(start.Ready ? $"redis-cli -h {node.Redis.Address} -p {node.Redis.Port}    gRPC at {node.Admin}" : $"does not start: {start.Exit?.LastLine ?? "it does not respond"}")}");
        await output.WriteLineAsync($"  its KEK is {kek}");
        if (cluster is DockerCluster containers)
            await output.WriteLineAsync($"  its containers: docker ps --filter label={containers.Label}; each node's toolbox container shares its network and volumes");
        await output.WriteLineAsync("Press Ctrl-C to stop and remove it.");
        await Task.Delay(Timeout.InfiniteTimeSpan, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
