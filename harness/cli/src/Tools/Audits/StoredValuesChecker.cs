using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>
/// Checks that the known values reached the audited disks, by finding them inside envelopes. Values of another cluster
/// are in no cleartext either, so a search for them proves nothing.
/// </summary>
internal sealed class StoredValuesChecker : IChecker
{
    public string Name => "stored-values";

    /// <summary>Lists the values that were written from the storage cutover on.</summary>
    public static IEnumerable<Canary> ListSecret(RunRecord run) =>
        run.PhasesReached.IndexOf(Phase.Phase1) is >= 0 and var cutover
            ? run.Canaries.Where(canary => run.PhasesReached.IndexOf(canary.Phase) >= cutover)
            : [];

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var secret = ListSecret(run).ToHashSet();
        var found = CarvedFile.In(run, cancellationToken)
            .SelectMany(file => file.Envelopes.SelectMany(one => one.Values), (file, one) => (file.Image, one.Canary))
            .Where(one => secret.Contains(one.Canary))
            .ToLookup(one => one.Image.QualifiedNode, one => one.Canary, StringComparer.Ordinal);
        var nodes = run.Disks.Select(image => image.QualifiedNode).Distinct(StringComparer.Ordinal).ToList();
        var lacking = nodes.FindAll(node => !found.Contains(node));

        // With values of phase 0 the search has its own control on each disk, so one disk may stand for all.
        var isProven = lacking is []
            || (!run.HasEncryptedControl && (secret.Count == 0 || found.Count > 0 || !run.Disks.Any(HasData)));
        var counts = nodes.ToImmutableSortedDictionary(
            node => node, node => found[node].Distinct().LongCount(), StringComparer.Ordinal);
        return isProven
            ? new(Name, Verdict.Valid, [], counts)
            : new(Name, Verdict.Unknown, [Describe(run, lacking, secret.Count)], counts);
    }

    private static bool HasData(DiskImage image) => Backups.HasNodeData(image.Files);

    private static Finding Describe(RunRecord run, List<string> nodes, int secret) => new(
        EvidenceKinds.ControlDark,
        secret == 0
            ? $"the disks reached {run.PhasesReached[^1]}, and no value of --canaries was written with encryption on: "
                + "run populate after both cutovers, or give it --phase"
            : $"no value of --canaries is encrypted on {string.Join(", ", nodes)}, so the search proves nothing there: "
                + "run populate on this cluster, and let every node catch up")
    {
        IsDoubt = true,
    };
}
