using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Keeps the requests that fail with a given error from counting against availability.</summary>
/// <param name="Error">A regular expression for the node's error.</param>
public sealed record FailuresExplanation(string Error) : IssueExplanation
{
    /// <summary>The commands; empty for all.</summary>
    public ImmutableArray<string> Commands { get; init; } = [];

    /// <summary>The role of the node that got the request.</summary>
    public NodeRole Through { get; init; }

    /// <summary>Limits them to the nodes and the time of a trigger.</summary>
    public IssueTrigger? When { get; init; }

    /// <summary>
    /// Whether the error begins an outage of writes while the trigger's node leads. Writes through every node may then
    /// fail with any error, until one succeeds or the trigger's effect ends.
    /// </summary>
    public bool StopsWrites { get; init; }

    internal override IEnumerable<IssueTrigger> Triggers => IssueTrigger.Flatten(When);

    internal override ExplanationStage Stage => ExplanationStage.Weaken;

    internal override void CheckParameters()
    {
        Parameters.CheckPattern(Error, "error");
        Parameters.CheckTexts(Commands, "commands");
    }

    internal override void Apply(ExplanationContext context)
    {
        var leadership = context.Evidence.Leadership;
        var windows = context.FindWindows(When);
        var attempts = context.Evidence.Attempts.FindAll(attempt => attempt.Sends(Commands)
            && (!StopsWrites || attempt.Request.Writes)
            && leadership.MayHave(Through, attempt.Node, attempt.Invocation.Time));
        if (When is null)
            context.Witness(attempts.Count);
        var (excused, outageBegan) = (0, (long?)null);
        foreach (var attempt in attempts)
        {
            var time = attempt.Completion.Time;
            if (attempt.HasCommitted && attempt.Invocation.Time > outageBegan)
                outageBegan = null;
            if (!attempt.HasFailed || !windows.Exists(window => IsAffected(window, attempt)))
                continue;
            var hasError = Parameters.Matches(Error, attempt.Completion.Error);
            if (hasError && StopsWrites)
                outageBegan = time;
            if ((hasError || outageBegan is not null) && context.History.ExcuseFailure(attempt))
                excused++;
        }

        context.Count(excused, context.Evidence.Attempts.Count, "requests");

        bool IsAffected(TriggerWindow window, Attempt attempt) => window.Covers(attempt.Completion.Time) && (StopsWrites
            ? window.Nodes.IsEmpty || window.Nodes.Any(node => leadership.MayLead(node, attempt.Completion.Time))
            : window.Concerns(attempt.Node));
    }
}
