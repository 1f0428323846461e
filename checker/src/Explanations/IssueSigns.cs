using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Finds signs that a known bug is still there, even if they amount to no violation.</summary>
internal static class IssueSigns
{
    /// <summary>Describes the first evidence that the known bug is still present, or returns null.</summary>
    public static string? Find(ExplanationContext context) => context.HasDiskEvidence
        ? "the disks show it"
        : context.Issue.Explains.Select(explanation => explanation switch
        {
            FailuresExplanation failures when HasFailure(failures, context.Evidence) =>
                $"a request failed with its error ({failures.Error ?? "any"})",
            NodeDownExplanation down when HasStop(down, context.Evidence) => "a node crashed with its message",
            _ => null,
        }).FirstOrDefault(sign => sign is not null);

    /// <summary>
    /// Checks whether the rule's error occurred within a trigger window. Outside one, errors such as timeouts may have
    /// other causes.
    /// </summary>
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

    /// <summary>
    /// Checks whether any node crashed with the rule's signature, even during a fault. Deliberate refusals do not
    /// count.
    /// </summary>
    private static bool HasStop(NodeDownExplanation down, RunEvidence evidence) =>
        evidence.GetOrCreate(() => NodeStops.Of(evidence.Run).ToList()).Exists(stop =>
            stop.Error.IsCrash && down.Lists(Signatures.Join(Cause.NodeDown, stop.Error.Signature)));
}
