using System.Collections.Immutable;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Finds user data that stays readable because it is part of a row key, such as a set member, by searching the final
/// disks for markers written after the last cutover. Matches are violations only if
/// <see cref="RunRecord.KeysAreInScope"/> is set. Each write in the history has the value [part, marker].
/// </summary>
internal sealed class ReadableKeysChecker : IChecker
{
    public const string Title = "readable-keys";

    /// <summary>The label of markers written before the last cutover, which serve as the positive control.</summary>
    private const string Control = "control";

    public string Name => Title;

    /// <summary>
    /// The disk locations whose matches are counted in <see cref="CheckResult.Looked"/>, under names from
    /// <see cref="CanaryScanChecker.FoundName"/>.
    /// </summary>
    public static ImmutableArray<Place> Columns { get; } = [Place.Store, Place.Snapshots, Place.RaftLog];

    /// <summary>The suffix of the <see cref="CheckResult.Looked"/> keys that count the markers written.</summary>
    public static string WrittenSuffix => " written";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var looked = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        var sealedAt = run.Timeline.LastOrDefault(
            happened => happened is { Kind: RunEventKind.Phase, Name: Phase.Phase1 or Phase.Phase2 });
        if (sealedAt is null)
        {
            var untested =
                new Untested(UntestedReason.NotApplicable, Name, "no envelope was enabled, so everything is readable");
            return new CheckResult(Name, Verdict.Valid, [], looked.ToImmutable()) { NotTested = [untested] };
        }

        // The scan counts what it finds by phase, so each part stands in for one.
        var markers = Markers(run.History, sealedAt.Time);
        ImmutableArray<string> phases = [.. markers.Select(marker => marker.Phase).Distinct(StringComparer.Ordinal)];
        var parts = phases.Remove(Control);
        var disks = run.Disks.Where(disk => disk.Label == run.Disks[^1].Label).ToImmutableArray();
        if (parts.IsEmpty || disks.IsEmpty)
            return Inconclusive("no marker was written after the last cutover, or no disk was captured");

        var scan = new CanaryScan(
            new RunRecord { History = new History([]), Disks = disks, Canaries = markers, PhasesReached = phases });
        scan.Run(disks, cancellationToken);

        // A rewrite may encrypt the early markers too. The search for cleartext then has the control.
        var isAnyFound = disks.Any(disk => phases.Any(phase => scan.Tally.Count(disk, phase) > 0));
        if (!isAnyFound && !run.Timeline.Any(CanaryScanChecker.MayRewrite))
            return Inconclusive("positive control not found: no marker is on a disk, not even from before the cutover");
        foreach (var part in parts)
        {
            looked[part + WrittenSuffix] = markers.Count(marker => marker.Phase == part);
            foreach (var place in Columns)
                looked[CanaryScanChecker.FoundName(part, place)] = scan.Tally.Count(place, part);
        }

        ImmutableArray<Finding> findings =
        [
            .. from part in parts.Order(StringComparer.Ordinal)
            let places = Columns.Where(place => scan.Tally.Count(place, part) > 0).Select(Places.Describe).ToList()
            where run.KeysAreInScope && places.Count > 0
            select new Finding(
                ExposureKinds.KeyPartReadable,
                    $"{part} are in cleartext in {string.Join(" and ", places)} after the cutover"),
        ];
        return new CheckResult(
            Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked.ToImmutable());
    }

    private static CheckResult Inconclusive(string reason) => new(
        Title,
        Verdict.Unknown,
        [new Finding(EvidenceKinds.ControlDark, reason) { IsDoubt = true }],
        ImmutableSortedDictionary<string, long>.Empty);

    /// <summary>
    /// Returns the acknowledged markers, labelling those invoked up to <c>since</c> as <see cref="Control"/>.
    /// </summary>
    private static ImmutableArray<Canary> Markers(History history, long since)
    {
        var late = history.Where(operation => operation.Type == OperationType.Invoke && operation.Time > since)
            .Select(operation => operation.Value[1].Text)
            .ToHashSet(StringComparer.Ordinal);
        return
        [
            .. from operation in history
            where operation.Type == OperationType.Ok
            select new Canary(
                late.Contains(operation.Value[1].Text) ? operation.Value[0].Text! : Control,
                operation.Key!,
                Encoding.ASCII.GetBytes(operation.Value[1].Text!),
                Acked: true),
        ];
    }
}
