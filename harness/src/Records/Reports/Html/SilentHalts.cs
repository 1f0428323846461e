using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>
/// Derives the intervals in which a node's process kept running after it logged a halt, which the timeline does not
/// show.
/// </summary>
internal static class SilentHalts
{
    public static IEnumerable<NodeSpan> Of(ImmutableArray<RunEvent> timeline, ImmutableArray<Cause> causes)
    {
        foreach (var cause in causes)
        {
            if (cause is { Mechanism: Cause.NodeHalted, First.Node: { } node, Time: { } time })
                yield return new NodeSpan(node, NodeSpanState.Halted, PageContent.Seconds(time), NextStart(timeline, node, time), "halted");
        }
    }

    private static double? NextStart(ImmutableArray<RunEvent> timeline, string node, long time) =>
        timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.NodeStart && happened.Time > time && happened.Nodes.Contains(node)) is { } start ? PageContent.Seconds(start.Time) : null;
}
