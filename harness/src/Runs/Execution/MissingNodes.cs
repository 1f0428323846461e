using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Finds nodes that have not recovered from an earlier fault or crash, so that no further node is taken down.
/// </summary>
internal sealed class MissingNodes
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <summary>The shorter timeout for a node that has already failed to recover.</summary>
    private static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private ImmutableHashSet<string> _known = [];

    /// <summary>
    /// Keeps trying to recover missing nodes until a rollout step completes, since it may need every member.
    /// </summary>
    public static async Task RecoverUntilAsync(Task step, FaultScene scene, CancellationToken cancellationToken)
    {
        try
        {
            while (!step.IsCompleted && !cancellationToken.IsCancellationRequested)
            {
                await scene.Keeper.RecoverMissingAsync(RetryTimeout, cancellationToken);
                await Task.WhenAny(step, Task.Delay(RetryPause, scene.Time, cancellationToken));
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The caller still waits for the step.
        }
    }

    /// <summary>Tries for a limited time to recover missing nodes, and returns those still missing.</summary>
    /// <param name="isHeldDown">Whether an active fault disables a node.</param>
    public async Task<ImmutableArray<string>> FindAsync(
        FaultScene scene, Func<string, bool> isHeldDown, CancellationToken cancellationToken)
    {
        var missing = List();
        if (!missing.IsEmpty)
        {
            var timeout = missing.All(_known.Contains) ? RetryTimeout : Timeout;
            await scene.Keeper.RecoverMissingAsync(timeout, cancellationToken);
            missing = await Repeat.UntilAsync(
                _ => Task.FromResult(List()), ids => ids.All(_known.Contains), PollInterval, timeout, scene.Time, cancellationToken);
        }

        _known = [.. missing];
        return missing;

        ImmutableArray<string> List() =>
            [.. scene.Cluster.Nodes.Where(node => !isHeldDown(node.Id) && !scene.Keeper.IsBack(node)).Select(node => node.Id)];
    }
}
