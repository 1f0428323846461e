using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Handles unexpected errors on keys that a known bug has provably damaged.</summary>
internal static class DamagedKeyErrors
{
    /// <summary>
    /// Attributes the unrecognized errors of affected requests to the known issue. Wrong replies remain violations.
    /// </summary>
    public static void ExcuseErrors(ExplanationContext context, Func<Attempt, bool> isStruck)
    {
        var struck = context.Evidence.Requests.Entries
            .Where(entry => entry is { Reason: Reason.Unexplained, IsUnlisted: true } && isStruck(entry.Attempt))
            .Select(entry => entry.Attempt);
        context.Count(struck.Count(context.History.ExcuseFailure), context.Evidence.Attempts.Count, "requests");
    }
}
