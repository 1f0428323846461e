using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>
/// Summarizes the evidence for a valid verdict: successful operations, observed faults, completed steps and scanned
/// bytes.
/// </summary>
internal static class ProofLine
{
    public static string Format(StoredRun run, RunVerdict verdict)
    {
        var operations = run.History.Count(operation => operation.Type == OperationType.Ok);
        var faults = run.Timeline.Count(entry => entry.Data is FaultWitnessed { Outcome: FaultOutcome.Witnessed });
        var steps = run.Timeline.Count(entry => entry.Data is RolloutEnded { Result: RolloutResult.Done });
        var bytes = verdict.Results.Where(result => result.Checker == "canary-scan")
            .Sum(result => result.Looked.GetValueOrDefault("bytes"));

        // Old runs injected faults without recording their effects.
        var isRecorded = run.Timeline.Any(entry => entry.Data is FaultWitnessed)
            || !run.Timeline.Any(entry => entry.Kind == RunEventKind.FaultBegin);
        var witnessed = isRecorded ? $"{TextLayout.Count(faults, "witnessed fault")}, " : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{operations:N0} successful operations, {witnessed}"
            + $"{TextLayout.Count(steps, "rollout step")}, {FolderSize.Format(bytes)} of disk scanned");
    }
}
