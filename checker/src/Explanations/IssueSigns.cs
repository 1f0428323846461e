using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Finds signs that a known bug is still there, even if they amount to no violation.</summary>
internal static class IssueSigns
{
    public static bool Exist(ExplanationContext context) =>
        context.HasSign || context.Issue.Explains.Any(explanation => explanation switch
        {
            FailuresExplanation failures => HasFailure(failures, context.Evidence),
            NodeDownExplanation down => HasStop(down, context.Evidence),
            _ => false,
        });

    /// <summary>An error such as a timeout has other causes, so the trigger still bounds it.</summary>
    private static bool HasFailure(FailuresExplanation failures, RunEvidence evidence)
    {
        var windows = failures.When?.FindWindows(evidence) ?? [TriggerWindow.Always];
        return windows.Count > 0 && evidence.Attempts
            .Where(attempt => attempt.HasFailed && attempt.Sends(failures.Commands))
            .Where(attempt => Parameters.Matches(failures.Error, attempt.Completion.Error))
            .Select(attempt => attempt.Completion.Time)
            .Concat(failures.ShownBy?.FindWindows(evidence).Select(sign => sign.Begin) ?? [])
            .Any(time => windows.Exists(window => window.Covers(time)));
    }

    /// <summary>A crash counts even where a fault allowed the node to stop. A refusal may have been its duty.</summary>
    private static bool HasStop(NodeDownExplanation down, RunEvidence evidence) =>
        evidence.Share(() => NodeStops.Of(evidence.Run).ToList()).Exists(stop =>
            stop.Error.IsCrash && down.Signature.Contains(Signatures.Join(Cause.NodeDown, stop.Error.Signature)));
}
