using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>A proven bug leaves a key in a state for which the node has errors that no list foresees.</summary>
internal static class StruckKeys
{
    /// <summary>Excuses the unlisted errors of the requests that met the bug. Wrong replies stay violations.</summary>
    public static void ExcuseErrors(ExplanationContext context, Func<Attempt, bool> isStruck)
    {
        var struck = context.Evidence.Requests.Entries
            .Where(entry => entry is { Reason: Reason.Unexplained, IsUnlisted: true } && isStruck(entry.Attempt))
            .Select(entry => entry.Attempt);
        context.Count(struck.Count(context.History.ExcuseFailure), context.Evidence.Attempts.Count, "requests");
    }
}
