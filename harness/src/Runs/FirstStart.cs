using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Runs.Recovery;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>Performs the nodes' first start, distinguishing invalid command lines from node failures.</summary>
internal static class FirstStart
{
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromSeconds(10);

    /// <summary>Lets the faults that are aimed at the first start prepare the nodes.</summary>
    public static async Task PrepareAsync(ICluster cluster, Plan plan, CancellationToken cancellationToken)
    {
        var faults = plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault).Where(fault =>
            PlanCoverage.FindAvoidance(plan.Settings, fault) is null
            && PlanCoverage.FindUnsupportedReason(fault, cluster.Machine, cluster.Abilities, NodeProfile.Assumed) is null);
        foreach (var fault in faults)
            await fault.BeforeFirstStartAsync(cluster, cancellationToken);
    }

    /// <exception cref="ClusterException">No node started, or one did not with the user's arguments.</exception>
    /// <exception cref="NodeFlagsException">A node rejects the suite's own flags.</exception>
    public static async Task RunAsync(ICluster cluster, NodeKeeper keeper, PlanSettings settings, CancellationToken cancellationToken)
    {
        await cluster.StartAsync(cancellationToken);
        var down = cluster.Nodes.Where(node => node.State != NodeState.Running).ToList();
        var killed = down.FindAll(node => PointRecovery.IsKill(node, node.LastExit));
        var stopped = down.Except(killed).ToList();
        var hasUserArguments = !settings.Tuning.ExtraArguments.IsEmpty || !settings.NodeSettings.IsEmpty;
        if (stopped.Select(node => FlagRejection.Find(node.Id, node.LastExit)).FirstOrDefault(found => found is not null) is { } rejection)
            throw rejection.ToException(hasUserArguments || settings.Defect is not null);
        if (stopped is [var failed, ..] && !settings.NodeArgs.IsEmpty)
            throw new ClusterException($"{failed.Id} does not start with --node-arg; its error was: {ReasonOf(failed)}");
        foreach (var node in cluster.Nodes)
        {
            var start =
                down.Contains(node) ? new NodeStart(Ready: false, node.LastExit) : new NodeStart(true, Exit: null);
            keeper.Record(node, killed.Contains(node) ? StartReason.KillSwitch : StartReason.First, start);
        }

        if (stopped.Count == cluster.Nodes.Count)
            throw new ClusterException($"no node started; {stopped[0].Id} {Describe(stopped[0])}");
        await keeper.Points.RecordDiskCallsAsync(cluster.Nodes[0], DiskCallsExecuted.FirstStart, cancellationToken);
        await Task.WhenAll(killed.Select(node => keeper.BringBackAsync(node, RecoveryTimeout, cancellationToken)));
    }

    private static string Describe(INode node) => (node.LastExit?.ExitCode, ReasonOf(node)) switch
    {
        (0, _) => "exited with 0 at once. Is it elastickv? A wrapper must end in: exec elastickv \"$@\"",
        ({ } code, null or "") => $"exited with {code} and printed nothing. Is it elastickv?",
        (null, null or "") => "neither opened its ports nor exited. Is it elastickv?",
        (_, var reason) => $"failed with: {reason}",
    };

    /// <summary>
    /// Returns the output line that explains an exit. With exit code 2, the reason precedes a usage text or stack trace
    /// (spec §10.3).
    /// </summary>
    private static string? ReasonOf(INode node) => node.LastExit is { ExitCode: 2, Output: [var first, ..] output }
        ? output.FirstOrDefault(line => line.StartsWith("panic: ", StringComparison.Ordinal), first)
        : node.LastExit?.LastLine;
}
