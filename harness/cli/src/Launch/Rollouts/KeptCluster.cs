using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>Implements <c>--keep</c>, which leaves a checked cluster running for inspection until Ctrl-C.</summary>
internal static class KeptCluster
{
    /// <summary>Prints each node's addresses and waits for Ctrl-C. The caller disposes of the cluster.</summary>
    public static async Task ShowAsync(ICluster cluster, string kek, TextWriter output, Signals signals)
    {
        // An interrupted run has already consumed the first Ctrl-C.
        var end = signals.Stop.IsCancellationRequested ? signals.Abandon : signals.Stop;
        signals.OnSignal = _ => output.WriteLine("Removing the cluster: a few seconds.");
        output.WriteLine();
        output.WriteLine("The nodes are still running; they were only paused while their disks were captured:");
        foreach (var node in cluster.Nodes)
        {
            var state = node.State == NodeState.Running
                ? $"redis-cli -h {node.Redis.Address} -p {node.Redis.Port}    gRPC at {node.Admin}"
                : ErrorLine.Of($"is down: {node.LastExit?.LastLine}");
            output.WriteLine($"  {node.Id}  {state}");
        }

        output.WriteLine($"  its KEK is {kek}");
        if (cluster is DockerCluster containers)
            output.WriteLine($"  its containers: docker ps --filter label={containers.Label}; each node's toolbox "
                + "container shares its network and volumes");
        output.WriteLine("Press Ctrl-C to stop and remove it.");
        await Task.Delay(Timeout.InfiniteTimeSpan, end).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
