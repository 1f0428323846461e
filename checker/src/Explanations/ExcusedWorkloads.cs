using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Makes a workload inconclusive if known issues removed most of its reads or writes from the check.</summary>
internal static class ExcusedWorkloads
{
    private const string Name = "excused";

    /// <summary>
    /// Returns an inconclusive result if known issues cover over half of a workload's reads or writes, or left anything
    /// else untested.
    /// </summary>
    public static ImmutableArray<CheckResult> Check(
        RunEvidence evidence, List<ExplanationContext> showed, ImmutableArray<KeyValuePair<string, History>> workloads)
    {
        var untested = evidence.NotTested.ToList();
        foreach (var (name, history) in workloads)
        {
            var own = history.Select(operation => operation.Index).ToHashSet();
            var issue = showed.Find(context => context.Explained.Exists(finding =>
                finding.Capture is null && finding.Operations.Any(own.Contains)))?.Issue.Id;

            // A workload that had no violation has passed on the evidence as it was recorded.
            if (issue is null)
                continue;
            var weakened = evidence.Weakened;
            untested.AddRange(
                from attempt in evidence.Attempts
                let index = attempt.Completion.Index
                where own.Contains(index) && (attempt.IsOk || weakened.Contains(index))
                group index by attempt.Request.Writes into kind
                let share = new ExcusedEvidence(kind.Count(weakened.Contains), kind.Count(), kind.Key ? "writes" : "reads")
                where share.Count * 2 > share.Total
                select new Untested(UntestedReason.NotReached, name, $"known issues excused {share}")
                {
                    Issue = issue,
                });
        }

        ImmutableArray<Finding> findings =
        [
            .. untested.Select(item => new Finding(CoverageKinds.MostlyExcused, $"Not tested: {item.Name}: {item.Why}.")
            {
                IsDoubt = true,
                Subject = item.Name,
                Issue = item.Issue,
                Node = item.StoppedNode,
            }),
        ];
        var result = new CheckResult(Name, Verdict.Unknown, findings, ImmutableSortedDictionary<string, long>.Empty);
        return findings.IsEmpty ? [] : [result with { NotTested = [.. untested] }];
    }
}
