using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Verifies that nodes log the defects requested through <c>ELASTICKV_DEFECT</c>. Builds without <c>--defect</c>
/// receive that variable, and might silently ignore it.
/// </summary>
internal static class DefectConfirmation
{
    private const string Mark = "planted defects: ";
    private const int TailLines = 500;

    /// <summary>
    /// How long to wait for the confirmation. A container's log arrives slightly after its ports open.
    /// </summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    /// <param name="nodes">The nodes just started. Those that have exited are skipped.</param>
    /// <param name="defect">The names that were passed in the variable; null for none.</param>
    /// <exception cref="ClusterException">A running node did not confirm the defects.</exception>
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
                    $"the node has no --defect flag and does not confirm {Variables.Defect} in its log: "
                    + $"it cannot run with --defect {defect}");
            }
        }
    }

    private static bool Confirms(string line, string defect) =>
        line.Split(Mark, 2) is [_, var names] && !Names(defect).Except(Names(names), StringComparer.Ordinal).Any();

    private static string[] Names(string list) => list.Split(',', StringSplitOptions.TrimEntries);
}
