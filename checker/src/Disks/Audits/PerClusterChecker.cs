using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Audits;

/// <summary>Applies a checker to each cluster among the disks, and merges the results.</summary>
/// <param name="checker">Expects the disks of one cluster.</param>
/// <param name="overall">Sees all disks at once, backups included.</param>
internal sealed class PerClusterChecker(IChecker checker, IChecker? overall = null) : IConcurrentChecker
{
    public string Name => checker.Name;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var clusters = ClusterDisks.Split(run);
        var results = clusters.ConvertAll(cluster => clusters.Count == 1
            ? checker.Check(cluster, cancellationToken)
            : CheckOneOfSeveral(cluster, cancellationToken));
        if (overall is not null)
            results.Add(overall.Check(run, cancellationToken));

        var looked = results.SelectMany(result => result.Looked)
            .GroupBy(count => count.Key, count => count.Value, StringComparer.Ordinal)
            .ToImmutableSortedDictionary(counts => counts.Key, counts => counts.Sum(), StringComparer.Ordinal);
        return new CheckResult(
            Name,
            results.Select(result => result.Verdict).Append(Verdict.Valid).Max(),
            [.. results.SelectMany(result => result.Findings).OrderBy(finding => finding.IsDoubt)],
            looked)
        {
            NotTested = results.Count == 0
                ? [new Untested(UntestedReason.NotApplicable, Name, "there are only backups, and no node's disk")]
                : [.. BlindChecks.Merge(results.SelectMany(one => one.NotTested))
                    .DistinctBy(gap => (gap.Reason, gap.Name))],
        };
    }

    private CheckResult CheckOneOfSeveral(RunRecord cluster, CancellationToken cancellationToken)
    {
        var isRun = cluster.History.Count > 0;
        var result = checker.Check(isRun ? cluster : WithOwnPhasesAndNoOrder(cluster), cancellationToken);
        if (cluster.Disks[0].Cluster is not { } name)
            return result;

        // A run ends with the restored cluster, so its source was captured only during the run.
        var findings = result.Findings.Where(finding => !(isRun && finding.Kind == EvidenceKinds.NotAtRest))
            .Select(finding => finding with { Message = $"cluster {name}: {finding.Message}" })
            .ToImmutableArray();
        return result with { Findings = findings, Verdict = findings.IsEmpty ? Verdict.Valid : result.Verdict };
    }

    /// <summary>
    /// Returns a copy of the run with only the rollout phases that this cluster's disks show. The order in which canary
    /// values were written is dropped, because it is unknown which cluster received each value.
    /// </summary>
    private static RunRecord WithOwnPhasesAndNoOrder(RunRecord cluster) => cluster with
    {
        PhasesReached = [.. cluster.PhasesReached.Intersect(DiskFacts.Of(cluster).Phases, StringComparer.Ordinal)],
        Canaries = [.. cluster.Canaries.Select(value => value with { Operation = null, Acknowledgement = null })],
    };
}
