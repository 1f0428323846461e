using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// A known-issue rule that matches a node exiting or refusing to start with a given error, and the resulting
/// unavailability.
/// </summary>
internal sealed record NodeDownExplanation : IssueExplanation
{
    /// <summary>The normalized error signatures that this rule matches.</summary>
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>A regular expression for the node's error, where its signatures are too many to list.</summary>
    public string? Error { get; init; }

    /// <summary>The condition that the node's captured files must meet for the rule to match.</summary>
    public StopProof Proof { get; init; }

    /// <summary>
    /// If set, the rule matches only if the first node stop falls within this trigger's nodes and time window.
    /// </summary>
    public IssueTrigger? When { get; init; }

    /// <summary>The rule matches any panic in these Go functions, regardless of its message.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ImmutableArray<string>? PanicIn { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override void CheckParameters()
    {
        Parameters.CheckPattern(Error, "error");
        Parameters.CheckTexts(PanicIn ?? [], "panic-in");
        if ((Error is null && PanicIn is null or []) || !Signature.IsEmpty)
            Parameters.CheckSignatures(Signature);
    }

    internal bool Lists(string signature) => Signature.Contains(signature)
        || (signature.StartsWith($"{Cause.NodeDown}: panic", StringComparison.Ordinal)
            && PanicIn?.Any(function => signature.EndsWith($" in {function}", StringComparison.Ordinal)) == true);

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var windows = context.FindWindows(When);
        var outages = new NodeOutages(context);
        foreach (var stop in evidence.Stops)
        {
            var (node, signature) = (new StoppedNode(evidence, stop), evidence.SignatureOf(stop));
            var isOwn = Lists(signature) || (Error is not null && Parameters.Matches(Error, node.Error));
            if (outages.TryContinue(stop, isOwn))
                continue;
            var logged = evidence.TimeOf(node.FirstReport);
            var isTriggered =
                windows.Exists(window => window.Covers(stop.Node, node.EndedAt) || window.Covers(stop.Node, logged));
            if (isOwn && !isTriggered)
                context.Decline($"{stop.Node} stopped with its error, but without its trigger");
            else if (isOwn && FitsDisk(context, node))
                outages.Begin(stop);
            else if (!isOwn && isTriggered && !evidence.KnownStops.Any(known => known.Lists(signature)))
                NearMatches.ReportFinding(context, Signature, stop);
        }
    }

    private bool FitsDisk(ExplanationContext context, StoppedNode node)
    {
        var (holds, condition) = (StopProofs.Check(Proof, node), StopProofs.Describe(Proof));
        if (holds == false)
            context.Decline($"{node.Node} stopped with its error, but the evidence rules out that {condition}");
        if (holds is null)
        {
            var why = $"it looks like {context.Issue.Id}, but no capture shows whether {condition}";
            context.Evidence.NotTested.Add(
                new Untested(UntestedReason.NotReached, $"the stop of {node.Node}", why) { StoppedNode = node.Node });
        }

        return holds != false;
    }
}
