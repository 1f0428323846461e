using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>Derives from the timeline the intervals in which each node was down, paused, impaired or halted.</summary>
internal static class FaultSpans
{
    public static IEnumerable<NodeSpan> Of(ImmutableArray<RunEvent> timeline, Plan plan, IReadOnlyList<Finding> violations)
    {
        var faults = plan.Steps.OfType<FaultBeginStep>().ToDictionary(step => step.Id, step => step.Fault, StringComparer.Ordinal);
        foreach (var begin in timeline.Where(happened => happened.Kind == RunEventKind.FaultBegin))
        {
            var end = FaultSection.EndOf(timeline, begin);
            var stops = begin.Data is FaultBegan began && faults.GetValueOrDefault(began.Step)?.StopsNodes is true;
            foreach (var node in begin.Nodes)
                yield return stops ? Stopped(timeline, begin, end, node) : Span(node, NodeSpanState.Hindered, begin, end, begin.Name);
        }

        foreach (var halt in timeline.Where(IsHalt))
        {
            foreach (var node in halt.Nodes)
            {
                var state = IsViolation(timeline, halt, node, violations) ? NodeSpanState.Halted : NodeSpanState.Refused;
                var text = halt.Kind == RunEventKind.NodeExit ? "halted" : "refused to start";
                yield return Span(node, state, halt, NextStart(timeline, halt, node), text);
            }
        }
    }

    /// <summary>
    /// Creates the interval for a fault that stops a node: paused if the fault was healed without a restart, and
    /// otherwise down.
    /// </summary>
    private static NodeSpan Stopped(ImmutableArray<RunEvent> timeline, RunEvent begin, RunEvent? end, string node)
    {
        var start = NextStart(timeline, begin, node);
        return end is null || start?.Time <= end.Time
            ? Span(node, NodeSpanState.Down, begin, start ?? end, begin.Name)
            : Span(node, NodeSpanState.Paused, begin, end, begin.Name);
    }

    private static RunEvent? NextStart(ImmutableArray<RunEvent> timeline, RunEvent after, string node) =>
        timeline.SkipWhile(happened => happened != after).Skip(1).FirstOrDefault(happened => happened.Kind == RunEventKind.NodeStart && happened.Nodes.Contains(node));

    /// <summary>
    /// Checks whether any exit or refused start since the node's last successful start was reported as a violation.
    /// Repeated refusals may be reported only once.
    /// </summary>
    private static bool IsViolation(
        ImmutableArray<RunEvent> timeline, RunEvent halt, string node, IReadOnlyList<Finding> violations) =>
        timeline.Where(earlier => earlier.Time <= halt.Time && earlier.Nodes.Contains(node))
            .Reverse()
            .TakeWhile(earlier => earlier.Data is not NodeStarted { Result: StartResult.Ready })
            .Where(IsHalt)
            .Any(stop => violations.Any(finding => finding.Node == node && finding.Time == stop.Time));

    private static bool IsHalt(RunEvent happened) =>
        happened.Kind == RunEventKind.NodeExit || happened.Data is NodeStarted { Result: StartResult.Refused };

    private static NodeSpan Span(string node, string state, RunEvent begin, RunEvent? end, string text) =>
        new(node, state, PageContent.Seconds(begin.Time), end is null ? null : PageContent.Seconds(end.Time), text);
}
