using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>The result of a disk audit, which <see cref="AuditText"/> or <see cref="AuditJson"/> prints.</summary>
/// <param name="Run">The checkers' input.</param>
/// <param name="Facts">The rollout state inferred from the disks.</param>
/// <param name="LeftOut">The paths beside the nodes' folders, which were not searched.</param>
internal sealed record AuditReport(
    AuditRequest Request,
    ImmutableArray<(Capture Capture, DiskImage Image)> Captures,
    RunRecord Run,
    DiskFacts Facts,
    RunVerdict Verdict,
    ImmutableArray<string> LeftOut)
{
    public ImmutableArray<FindingGroup> Violations { get; } = FindingGroup.Of(All(Verdict).Where(finding => !finding.IsDoubt));

    /// <summary>The inconclusive findings, grouped by kind.</summary>
    public ImmutableArray<FindingGroup> Doubts { get; } = FindingGroup.Of(All(Verdict).Where(finding => finding.IsDoubt));

    /// <summary>The number of known values that the stores must not have in cleartext.</summary>
    public int SecretValues => StoredValuesChecker.ListSecret(Run).Count();

    /// <summary>Descriptions of the checks that were skipped for lack of input.</summary>
    public IEnumerable<string> NotAsked
    {
        get
        {
            if (Captures.IsEmpty)
                yield break;
            if (Request.Canaries is null)
                yield return "Whether values are in cleartext: the disks were searched only for encryption keys. Write "
                    + "values with populate, and pass them with --canaries.";
            else if (SecretValues == 0)
                yield return "Whether values are in cleartext: none of --canaries was written with encryption on. "
                    + "Run populate after both cutovers.";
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

    public long GetCounter(string checker, string name) =>
        Verdict.Results.FirstOrDefault(result => result.Checker == checker)?.Looked.GetValueOrDefault(name) ?? 0;

    private static IEnumerable<Finding> All(RunVerdict verdict) => verdict.Results.SelectMany(result => result.Findings);
}
