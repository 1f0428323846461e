using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>Everything that an audit says; <see cref="AuditText"/> and <see cref="AuditJson"/> say it.</summary>
/// <param name="Request">What was asked.</param>
/// <param name="Captures">What was read.</param>
/// <param name="Run">What was judged.</param>
/// <param name="Facts">What the disks say about the rollout.</param>
/// <param name="Verdict">What the checkers answered.</param>
internal sealed record AuditReport(
    AuditRequest Request,
    ImmutableArray<(Capture Capture, DiskImage Image)> Captures,
    RunRecord Run,
    DiskFacts Facts,
    RunVerdict Verdict)
{
    public ImmutableArray<FindingGroup> Violations { get; } = FindingGroup.Of(All(Verdict).Where(finding => !finding.IsDoubt));

    /// <summary>What could not be judged.</summary>
    public ImmutableArray<FindingGroup> Doubts { get; } = FindingGroup.Of(All(Verdict).Where(finding => finding.IsDoubt));

    /// <summary>Questions that were not asked, because what they need was not given.</summary>
    public IEnumerable<string> NotAsked
    {
        get
        {
            if (Captures.IsEmpty)
                yield break;
            if (Request.Canaries is null)
                yield return "Whether values are in cleartext: the disks were searched only for encryption keys. Pass "
                    + "the written values with --canaries.";
            else if (Request.HasPartialCanaries)
                yield return "Whether rows hold what clients wrote: the values are only a sample.";
            else if (Run.Canaries.All(canary => canary.Operation is null))
                yield return "Whether the newest versions are correct: the values do not record their write order. A "
                    + "stored run's canaries.jsonl does.";
            if (!Run.Canaries.IsEmpty && Captures.Where(entry => entry.Capture.HasData)
                .DistinctBy(entry => entry.Capture.Cluster, StringComparer.Ordinal).Skip(1).Any())
                yield return "Whether each cluster has its newest versions: the values do not name their cluster. "
                    + "Audit each cluster alone as well.";
            if (Facts.Sidecars == 0)
                yield return "Whether encrypted data can be decrypted: no disk has a sidecar (keys.json). If the "
                    + "nodes have one, pass its folder as well.";
            if (Run.Nodes.Length == 1)
                yield return "Whether the replicas agree: only one node's disk was given.";
        }
    }

    /// <summary>A count of one checker, 0 if it has none of that name.</summary>
    public long Looked(string checker, string name) =>
        Verdict.Results.FirstOrDefault(result => result.Checker == checker)?.Looked.GetValueOrDefault(name) ?? 0;

    private static IEnumerable<Finding> All(RunVerdict verdict) => verdict.Results.SelectMany(result => result.Findings);
}
