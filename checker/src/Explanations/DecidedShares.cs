using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Computes how many of each workload's requests were actually verified, rather than failed, skipped or attributed to
/// known issues.
/// </summary>
internal static class DecidedShares
{
    /// <summary>
    /// Counts the verified reads and writes of each workload. Call after all known issues are applied.
    /// </summary>
    public static ImmutableArray<DecidedShare> Count(
        RunEvidence evidence, ImmutableArray<KeyValuePair<string, History>> workloads) =>
        [.. workloads.SelectMany(workload => Count(evidence, workload.Key, workload.Value))];

    private static IEnumerable<DecidedShare> Count(RunEvidence evidence, string name, History history)
    {
        var own = history.Select(operation => operation.Index).ToHashSet();
        // A workload that had no violation has passed on the evidence as it was recorded.
        var hadViolation = evidence.Violations.Exists(one => one.Capture is null && one.Operations.Any(own.Contains));
        var skippedReads = evidence.Current.Where(result => result.Checker == name)
            .Sum(result => result.Looked.GetValueOrDefault(DecidedShare.SkippedReads));
        return
            from attempt in evidence.Attempts
            where own.Contains(attempt.Completion.Index)
            group attempt by attempt.Request.Writes into sent
            orderby sent.Key
            let rest = sent.Where(one => !hadViolation || !evidence.Weakened.Contains(one.Completion.Index)).ToList()
            let answered = rest.Count(one => !one.HasFailed)
            let skipped = Math.Min(answered, sent.Key ? 0 : skippedReads)
            select new DecidedShare(
                name,
                sent.Key ? "writes" : "reads",
                Decided: answered - skipped,
                Failed: rest.Count - answered,
                Excused: sent.Count() - rest.Count,
                skipped);
    }
}
