using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Excuses that a node exits or refuses to start with a given error, and what follows from its absence.
/// </summary>
public sealed record NodeDownExplanation : IssueExplanation
{
    /// <summary>The signatures of the error.</summary>
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>Limits the first stop to the nodes and the time of a trigger.</summary>
    public IssueTrigger? When { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override void CheckParameters() => Parameters.CheckSignatures(Signature);

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var windows = context.FindWindows(When);
        var outages = new NodeOutages(context);
        foreach (var stop in evidence.Stops)
        {
            var isOwn = Signature.Contains(evidence.SignatureOf(stop));
            if (outages.TryContinue(stop, isOwn) || !isOwn)
                continue;
            if (windows.Exists(window => window.Covers(stop.Node, evidence.TimeOf(stop))))
                outages.Begin(stop);
            else
                context.Decline($"{stop.Node} stopped with its error, but without its trigger");
        }
    }
}
