using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Nonces;

/// <summary>
/// Checks the nonces in every file of all disk captures. No nonce may repeat under a key, except in
/// copies of an envelope.
/// </summary>
/// <remarks>
/// <see cref="NonceLedger"/> compares the envelopes of each <see cref="CarvedFile"/>. <see cref="WriterRules"/> checks
/// who wrote them, and in which order. As a positive control, an acknowledged value must be found in one.
/// </remarks>
/// <param name="most">The maximum number of nonces compared. Exceeding it makes the result inconclusive.</param>
internal sealed class NonceChecker(int most = NonceLedger.MaximumNonces) : IConcurrentChecker
{
    public string Name => "nonces";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var notes = new AuditNotes(Name, run.ListsAllFindings);
        using var keys = new DiskKeys(run);
        var (carved, findings) = (CarvedFile.In(run, cancellationToken), new NonceFindings(run, keys.Ring));
        var count = Compare(carved, findings, notes);
        var (wraps, clusters) = (new WrapNonces(run, notes), ClusterDisks.Split(run));
        var byFile = carved.ToLookup(file => file.File);
        foreach (var cluster in clusters)
        {
            using var own = new DiskKeys(cluster);
            var groups = new RaftGroups(cluster);
            CheckKeys(own, notes);
            new WriterRules(cluster, own, byFile, findings, notes).Check(groups, cancellationToken);
            foreach (var image in groups.DefaultRun.Disks)
                wraps.AddLog(image, own);
        }

        foreach (var image in run.Disks)
            wraps.AddSidecars(image);
        if (run.PhasesReached.Contains(Phase.Phase1) && clusters.Count > 0)
            CheckControl(run, carved, count, notes);
        return notes.Result();
    }

    private static void CheckKeys(DiskKeys keys, AuditNotes notes)
    {
        foreach (var same in keys.Ring.Keys.GroupBy(key => key.Fingerprint).Where(group => group.Count() > 1))
        {
            var ids = string.Join(" and ", same.Select(key => $"{key.Id} ({key.Purpose})"));
            notes.Violation(new Finding(ExposureKinds.KeyReused, $"keys {ids} have the same key material"));
        }
    }

    /// <summary>Only strings must be found. Another type's value may be stored in a key, in parts or encoded.</summary>
    private static void CheckControl(RunRecord run, List<CarvedFile> carved, int nonces, AuditNotes notes)
    {
        var rules = new PlacementRules(run.PhasesReached);
        var isDue = run.Canaries.Any(one => one is { Acked: true, Type: CanaryType.Text } && ValueSearch.CanFind(one)
            && rules.Rank(one.Phase) is >= 0 and var rank && !rules.Allows(rank, Place.Store));
        var missing = nonces == 0 ? "no disk has a nonce"
            : isDue && !carved.Exists(file => file.Envelopes.Any(one => !one.Values.IsEmpty))
                ? "no envelope holds a value that a client wrote"
                : null;
        if (missing is not null)
            notes.Doubt(new Finding(
                EvidenceKinds.ControlDark, $"positive control not found: phase 1 was reached, but {missing}"));
    }

    /// <returns>The number of distinct nonces.</returns>
    private int Compare(List<CarvedFile> carved, NonceFindings findings, AuditNotes notes)
    {
        // A node's own files come first, so that a finding points at the copy that differs from them.
        var ledger = new NonceLedger(
            [
                .. carved.OrderBy(one =>
                    Places.Of(one.File.KnownPath) is not (Place.Store or Place.Snapshots or Place.RaftLog)),
            ],
            most);
        foreach (var (first, second) in ledger.Reuses)
        {
            notes.Violation(
                ExposureKinds.NonceReused, second.File.Image.Node, kind => findings.AboutReuse(kind, first, second));
        }

        foreach (var (first, second) in ledger.Suspects)
        {
            notes.Doubt(EvidenceKinds.NonceSuspect, second.File.Image.Node, kind => findings.About(kind, second,
                $"nonce {first.Envelope.Nonce} of key {first.Envelope.Key.Id} is in {first}, and with other content in "
                    + $"{second}, where it does not decrypt with any known associated data"));
        }

        var all = carved.SelectMany(NonceUse.In);
        foreach (var use in all.Where(use => use.Envelope is { IsOpened: true, Nonce.Count: 0 }))
        {
            notes.Violation(EnvelopeKinds.NonceZero, use.File.Image.Node, kind =>
                findings.About(kind, use, $"nonce {use.Envelope.Nonce} has counter 0, but counters start at 1"));
        }

        foreach (var file in carved.Where(file => file.Failure is not null))
            notes.Unreadable(file.Image, file.Path, [(0, file.Failure!)]);
        notes.Count("nonces", ledger.Count);
        if (ledger.Dropped > 0)
            notes.Doubt(new Finding(EvidenceKinds.TooManyNonces,
                $"{ledger.Dropped} nonces beyond the limit of {most} were not compared"));
        return ledger.Count;
    }
}
