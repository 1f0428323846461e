using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Groups;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Sidecars;

/// <summary>
/// Checks that all sidecars are valid (spec §4.2), unwrap with the KEK (§1.4), match the log and the phases reached,
/// and agree with each other in the last capture.
/// </summary>
internal sealed class SidecarChecker : IChecker
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    public string Name => "sidecars";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) =>
        CheckDefaultGroup(new RaftGroups(run).DefaultRun);

    /// <summary>Checks the sidecars against the default Raft group, whose log alone changes them.</summary>
    private CheckResult CheckDefaultGroup(RunRecord run)
    {
        var findings = new List<Finding>();
        var read = ReadAll(run, findings);
        findings.AddRange(run.Disks.Where(image => SidecarFile.Candidates(image).Count > 1).Select(Ambiguous));
        findings.AddRange(RebuiltSidecars.Judge(run.Timeline));
        var duties = NodeDuties.Of(run);
        var last = run.Disks.Where(image => image.Label == run.Disks[^1].Label).ToList();
        var bootstrapped = run.PhasesReached.Contains(Phase.Bootstrapped);
        var looked = Looked(run, read);
        if (bootstrapped && read.Count == 0 && findings.Count == 0)
            return new CheckResult(Name, Verdict.Unknown, [new Finding(EvidenceKinds.NoSidecar, "no disk has a sidecar, although keys were bootstrapped") { IsDoubt = true }], looked);

        // Only nodes that are up and caught up must agree.
        var excuses = last.Select(image => (Image: image, Why: duties.WhyUnsettled(image) ?? WhyBehind(run, image))).ToList();
        findings.AddRange(Disagreements(run, read, [.. excuses.Where(node => node.Why is null).Select(node => node.Image)], bootstrapped));
        var doubts = findings.Where(finding => finding.IsDoubt).ToList();
        findings.RemoveAll(finding => finding.IsDoubt);
        doubts.AddRange(
            excuses.Where(node => node.Why is not null)
                .GroupBy(node => node.Why, node => node.Image, StringComparer.Ordinal)
                .Select(Unrested));
        if (read.Count > 0 && !run.CanUnwrap)
            doubts.Add(new Finding(
                EvidenceKinds.NoKek, "the data keys cannot be unwrapped without the KEK")
            { IsDoubt = true });
        var verdict = findings.Count > 0 ? Verdict.Invalid : doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        return new CheckResult(Name, verdict, [.. findings, .. doubts], looked);
    }

    /// <summary>
    /// Returns an explanation if a node has no sidecar because its log ends before the key bootstrap, otherwise null.
    /// </summary>
    private static string? WhyBehind(RunRecord run, DiskImage image)
    {
        if (HasSidecar(image))
            return null;
        using var keys = new DiskKeys(run);
        var writers = KnownWriters.Of(run, keys);
        var bootstrap = keys.Ring.Keys.Select(key => writers.BroughtAt(key.Id)).Min();
        var log = DiskWalk.Entries(image, new AuditNotes(), _ => { });
        var reached = Math.Max(log.Committed, image.Files.Max(SnapshotFile.IndexOf) ?? 0);
        return reached > 0 && reached < bootstrap ? $"its disk ends at index {reached}, before the keys were bootstrapped at index {bootstrap}" : null;
    }

    private static IEnumerable<Finding> Disagreements(RunRecord run, List<FoundSidecar> read, List<DiskImage> resting, bool bootstrapped)
    {
        var last = read.Where(found => resting.Contains(found.Image)).ToList();
        var own = read.FindAll(found => NodeDuties.Of(run).OwnsSidecar(found.Image));
        using var keys = new DiskKeys(run);
        var expected = ExpectedSidecar.Of(run, keys);
        var mayRetire = keys.History.MayHaveRetired;
        var wasRewrapped = run.Timeline.Any(happened => happened is { Kind: RunEventKind.RolloutAttempt, Name: "rewrap-keys" });
        return
        [
            .. bootstrapped ? resting.Where(image => !HasSidecar(image)).Select(Missing) : [],
            .. last.SelectMany(found => SidecarAgreement.WithPhases(found, run.PhasesReached)),
            .. SidecarAgreement.Between(last, run.Kek, found => HasRebuiltIndex(run, expected, found)),
            .. own.SelectMany(found => AgainstLog(found, Differences(found))),
            .. KeptSidecars.Check(run, expected, mayRetire),
            .. own.SelectMany(found =>
                Earlier(read, found)
                    .Select(earlier => WithOwnIndex(run, earlier))
                    .SelectMany(earlier =>
                        SidecarHistory.Judge(earlier, found, mayRetire, WasRebuilt(run, earlier.Image), wasRewrapped))),
        ];

        IEnumerable<(string What, string[] Path)> Differences(FoundSidecar found)
        {
            if (last.Contains(found))
                return expected.Differences(found.Sidecar);
            var applied = Math.Max(CommittedLog.Of(run).AppliedBy(found.Image), found.Sidecar.RaftAppliedIndex);
            return expected.DifferencesAt(applied, found.Sidecar, mayRetire)
                .Select(difference => (difference.What, difference.Field.Split('.')));
        }
    }

    /// <summary>Converts differences between a sidecar and the committed log into findings.</summary>
    private static IEnumerable<Finding> AgainstLog(
        FoundSidecar found, IEnumerable<(string What, string[] Path)> differences) =>
        differences.Select(difference =>
            About(
                found.Image,
                found.File,
                ReplicaKinds.SidecarNotAsLogged,
                $"the sidecar of {found.Image.Node} {difference.What}",
                difference.Path));

    /// <summary>
    /// Checks whether a sidecar's applied index may come from a rebuild, a workaround or a snapshot, rather than a key
    /// change. Without a timeline, any logged index after the last key change is accepted.
    /// </summary>
    private static bool HasRebuiltIndex(RunRecord run, ExpectedSidecar expected, FoundSidecar found) => run.Timeline.IsEmpty
        ? expected.IsAfterLastChange(found.Sidecar.RaftAppliedIndex)
        : NotedSidecar.In(run.Timeline, RunNote.SidecarRebuilt)
            .Any(rebuilt => rebuilt.Applied == found.Sidecar.RaftAppliedIndex)
            || WasRaised(run, found)
            || found.Image.Files.Any(file => SnapshotFile.IndexOf(file) == found.Sidecar.RaftAppliedIndex);

    /// <summary>Checks whether a workaround wrote a sidecar's applied index.</summary>
    private static bool WasRaised(RunRecord run, FoundSidecar found) =>
        WorkaroundUsed.In(run.Timeline).Any(used => used.SidecarIndex == found.Sidecar.RaftAppliedIndex);

    /// <summary>
    /// Resets the applied index to 0 if a workaround wrote it, since a rebuilt sidecar need not preserve that index.
    /// </summary>
    private static FoundSidecar WithOwnIndex(RunRecord run, FoundSidecar found) =>
        WasRaised(run, found) ? found with { Sidecar = found.Sidecar with { RaftAppliedIndex = 0 } } : found;

    private static IEnumerable<FoundSidecar> Earlier(List<FoundSidecar> read, FoundSidecar last) =>
        read.TakeWhile(found => found != last).Where(found => found.Image.Node == last.Image.Node);

    /// <summary>
    /// Checks whether a node's sidecar was removed or tampered with after a capture. A rebuilt sidecar may lack epochs
    /// that were never used.
    /// </summary>
    private static bool WasRebuilt(RunRecord run, DiskImage since)
    {
        var captured = run.Timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Capture && happened.Name == since.Label && happened.Nodes.Contains(since.Node))?.Time ?? 0;
        return run.Timeline.Any(happened => TakesSidecar(happened) && happened.Time > captured && happened.Nodes.Contains(since.Node));
    }

    /// <summary>
    /// Checks whether an event may have replaced a node's sidecar: tampering, deletion, or rejoining with an empty
    /// disk.
    /// </summary>
    private static bool TakesSidecar(RunEvent happened) => happened
        is { Kind: RunEventKind.Tampered }
        or { Kind: RunEventKind.NodeStart, Name: StartReason.Newcomer }
        or { Kind: RunEventKind.Note, Name: RunNote.SidecarLost };

    private static List<FoundSidecar> ReadAll(RunRecord run, List<Finding> findings)
    {
        var read = new List<FoundSidecar>();
        var unread = new List<(DiskImage Image, DiskFile File, string Error)>();
        foreach (var image in run.Disks)
        {
            if (SidecarFile.Of(image) is not { } file)
                continue;
            if (SidecarReader.Read(file, out var error) is not { } sidecar)
            {
                unread.Add((image, file, error));
                continue;
            }

            findings.AddRange(Inspect(run, image, file, sidecar));
            read.Add(new FoundSidecar(image, file, sidecar));
        }

        findings.AddRange(Unread(unread));
        return read;
    }

    /// <summary>
    /// Reports unreadable sidecars: as inconclusive if they have a newer format version, otherwise as violations.
    /// </summary>
    private static IEnumerable<Finding> Unread(List<(DiskImage Image, DiskFile File, string Error)> unread)
    {
        return unread.Select(found => SidecarReader.FindLaterVersion(found.File) is { } version
            ? About(found.Image, found.File, EvidenceKinds.SidecarVersion,
                $"the sidecar of {found.Image.Node} has a newer version than this suite can read: {found.Error}",
                "version") with
            {
                IsDoubt = true,
                Addition = Versions.Suggest(Versions.Sidecar, version),
            }
            : About(found.Image, found.File, KeyStateKinds.SidecarIllegal, $"the sidecar of {found.Image.Node} cannot be read: {found.Error}") with { Offset = SidecarPlace.OfDamage(found.File) });
    }

    private static Finding Ambiguous(DiskImage image) => new(EvidenceKinds.SidecarAmbiguous,
        $"{image.Node} has several files that could be its sidecar, so none was used: "
        + string.Join(", ", SidecarFile.Candidates(image).Select(file => file.Path)))
    { Node = image.Node, Capture = image.Label, IsDoubt = true };

    private static IEnumerable<Finding> Inspect(RunRecord run, DiskImage image, DiskFile file, Sidecar sidecar)
    {
        if (file.Mode is { } mode && mode != OwnerOnly)
            yield return About(image, file, KeyStateKinds.SidecarMode,
                $"the sidecar of {image.Node} has file mode {Convert.ToString((int)mode, 8)} instead of 600");
        if (!run.CanUnwrap)
            yield break;
        foreach (var (id, key) in sidecar.Keys)
        {
            if (run.Unwrap(key.Wrapped.Span) is null)
                yield return About(image, file, EnvelopeKinds.KeyUnwrap, $"key {id} in the sidecar of {image.Node} cannot be unwrapped with the KEK", "keys", $"{id}");
        }
    }

    private static Finding Unrested(IGrouping<string?, DiskImage> images) =>
        new(
            EvidenceKinds.NotAtRest,
            $"the sidecar of {string.Join(" and ", images.Select(image => image.Node))} was not compared with the "
                + $"others: {images.Key}")
        { Node = images.First().Node, IsDoubt = true };

    private static Finding Missing(DiskImage image) =>
        new(KeyStateKinds.SidecarMissing, $"{image.Node} has no sidecar, although keys were bootstrapped") { Node = image.Node, Capture = image.Label };

    private static Finding About(DiskImage image, DiskFile file, string kind, string message, params ReadOnlySpan<string> path) =>
        new(kind, message) { Node = image.Node, Capture = image.Label, File = file.Path, Offset = SidecarPlace.Of(file, path), Key = path.IsEmpty ? null : string.Join('.', path!) };

    private static bool HasSidecar(DiskImage image) => SidecarFile.Candidates(image).Count > 0;

    private static ImmutableSortedDictionary<string, long> Looked(RunRecord run, List<FoundSidecar> read)
    {
        var looked = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        looked["sidecars"] = read.Count;
        looked["nodes"] = run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal).Count();
        looked["wrapped-keys"] = read.Sum(found => found.Sidecar.Keys.Count);
        return looked.ToImmutable();
    }
}
