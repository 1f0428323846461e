using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs;

/// <summary>
/// Records evidence that optional settings took effect, since nodes silently ignore unknown variables.
/// </summary>
internal static class SettingWitness
{
    private const int LogLines = 500;

    public static async Task RecordAsync(
        PlanSettings settings, ICluster cluster, Timeline timeline, CancellationToken cancellationToken)
    {
        foreach (var row in settings.NodeSettings)
        {
            foreach (var node in cluster.Nodes.Where(node => row.Nodes.IsEmpty || row.Nodes.Contains(node.Id)))
            {
                if (!await IsShownAsync(row, node, cancellationToken))
                    continue;
                timeline.RecordData(RunEventKind.Note, SettingSeen.Note, [node.Id], new SettingSeen(row.Name));
                break;
            }
        }
    }

    /// <summary>
    /// Checks the node's log or metrics for evidence that a setting took effect. For a flags-only setting with no
    /// expected output, a running node is evidence enough.
    /// </summary>
    private static async Task<bool> IsShownAsync(SettingRow row, INode node, CancellationToken cancellationToken) =>
        row switch
        {
            { Log: { } line } =>
                (await node.ReadLogTailAsync(LogLines, cancellationToken)).Any(SettingRow.Compile(line).IsMatch),
            { Metric: { } line } => node.Meter is { } meter
                && SettingRow.Compile(line).IsMatch(await meter.ReadMetricsAsync(cancellationToken) ?? ""),
            _ => row.Env.IsEmpty && node.State == NodeState.Running,
        };
}
