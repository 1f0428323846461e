using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule for the consequences of a node running without some keys or cutovers, as shown by its captured
/// sidecar. See <see cref="NodeWithoutKeys"/>.
/// </summary>
/// <param name="When">The event that caused the node to miss them.</param>
internal sealed record MissingKeysExplanation(IssueTrigger When) : IssueExplanation
{
    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var damaged = (
            from window in context.FindWindows(When).OrderBy(window => window.Begin)
            from node in context.Run.Nodes
            where window.Concerns(node)
            select NodeWithoutKeys.Find(evidence, node, window)).OfType<NodeWithoutKeys>().ToList();
        var outages = new NodeOutages(context);
        foreach (var stop in evidence.Stops)
        {
            var isExpected = damaged.Exists(node => node.ExplainsStop(stop));
            if (!outages.TryContinue(stop, isExpected) && isExpected)
                outages.Begin(stop);
        }

        foreach (var node in damaged.Where(node => node.CannotServeAtEnd))
            outages.MarkLost(node.Node);
        context.Excuse(finding => damaged.Exists(node => node.Explains(finding)));
        if (damaged.Find(node => evidence.Violations.Exists(node.ExplainsClientResult)) is { } leader)
        {
            var why =
                $"{leader.Node} served clients without its keys ({context.Issue.Id}), so later results prove nothing";
            evidence.NotTested.Add(
                new Untested(UntestedReason.NotReached, Untested.Consistency, why) { Issue = context.Issue.Id });
        }
    }
}
