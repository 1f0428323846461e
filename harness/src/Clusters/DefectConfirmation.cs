namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Plants defects in a build that has no <c>--defect</c> flag. Any program ignores a variable that it does not know, so
/// the node must confirm them in its log.
/// </summary>
internal static class DefectConfirmation
{
    public const string Variable = "ELASTICKV_DEFECT";

    private const string Mark = "planted defects: ";
    private const int TailLines = 500;

    /// <summary>The log of a container arrives a little after its ports answer.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <param name="nodes">Just started. Those that have exited are not asked.</param>
    /// <param name="defect">The names that were passed in the variable; null for none.</param>
    /// <exception cref="ClusterException">A node runs without them.</exception>
    public static async Task RequireAsync(
        IEnumerable<INode> nodes, string? defect, TimeProvider time, CancellationToken cancellationToken)
    {
        if (defect is null)
            return;
        foreach (var node in nodes.Where(node => node is { State: NodeState.Running, IsOnPreviousBuild: false }))
        {
            var isConfirmed = await Repeat.UntilAsync(
                async stop => (await node.ReadLogTailAsync(TailLines, stop)).Any(line => Confirms(line, defect)),
                Pause,
                Limit,
                time,
                cancellationToken);
            if (!isConfirmed)
            {
                throw new ClusterException(
                    $"the node has no --defect flag and does not confirm {Variable} in its log: "
                    + $"it cannot run with --defect {defect}");
            }
        }
    }

    private static bool Confirms(string line, string defect) =>
        line.Split(Mark, 2) is [_, var names] && !Names(defect).Except(Names(names), StringComparer.Ordinal).Any();

    private static string[] Names(string list) => list.Split(',', StringSplitOptions.TrimEntries);
}
