using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Excuses that a node exits or refuses to start with a given error, and what follows from its absence.</summary>
public sealed record NodeDownExplanation : IssueExplanation
{
    /// <summary>The signatures of the error.</summary>
    public ImmutableArray<string> Signature { get; init; } = [];

    /// <summary>The signatures of other errors with which the node may then refuse to start.</summary>
    public ImmutableArray<string> Then { get; init; } = [];

    /// <summary>Limits the first stop to the nodes and the time of a trigger.</summary>
    public IssueTrigger? When { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Excuse;

    internal override void CheckParameters()
    {
        Parameters.CheckSignatures(Signature);
        Parameters.CheckTexts(Then, "then");
    }

    internal override void Apply(ExplanationContext context)
    {
        var evidence = context.Evidence;
        var windows = context.FindWindows(When);
        var outages = new NodeOutages(context);
        foreach (var stop in evidence.Stops)
        {
            var signature = evidence.SignatureOf(stop);
            var isOwn = Signature.Contains(signature);
            if (outages.TryContinue(stop, isOwn || Then.Contains(signature)) || !isOwn)
                continue;
            if (windows.Exists(window => window.Covers(stop.Node, evidence.TimeOf(stop))))
                outages.Begin(stop);
            else
                context.Decline($"{stop.Node} stopped with its error, but without its trigger");
        }
    }
}
