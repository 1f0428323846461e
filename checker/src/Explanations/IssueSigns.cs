using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Finds signs that a known bug is still there, even if they amount to no violation.</summary>
internal static class IssueSigns
{
    /// <summary>The first sign, as a clause; null if there is none.</summary>
    public static string? Find(ExplanationContext context) => context.HasSign
        ? string.Join(" in ", context.Outcome.Excused.Take(1).Select(part => $"{part}").Prepend("the disks show it"))
        : context.Issue.Explains.Select(explanation => explanation switch
        {
            FailuresExplanation failures when HasFailure(failures, context.Evidence) =>
                $"a request failed with its error ({failures.Error ?? "any"})",
            NodeDownExplanation down when HasStop(down, context.Evidence) => "a node crashed with its message",
            _ => null,
        }).FirstOrDefault(sign => sign is not null);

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
            stop.Error.IsCrash && down.Lists(Signatures.Join(Cause.NodeDown, stop.Error.Signature)));
}
