using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Disks.Values;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Canaries;

/// <summary>
/// Checks that no disk contains a key, or a cleartext value written after encryption was enabled for that location.
/// </summary>
/// <remarks>
/// <see cref="MarkerSet"/> lists the bytes to search for, <see cref="CanaryScan"/> searches every file and decodes
/// nested encodings, and <see cref="PlacementRules"/> decides by a value's write phase whether a match is a leak. As a
/// positive control, values from phase 0 must be found. That applies only to final captures, since a node that failed
/// early may have stored nothing yet.
/// </remarks>
internal sealed class CanaryScanChecker : IConcurrentChecker
{
    public string Name => "canary-scan";

    /// <summary>
    /// Returns the <see cref="CheckResult.Looked"/> key for the number of distinct values of a phase found in a
    /// location.
    /// </summary>
    public static string FoundName(string phase, Place place) => $"{phase} in {Places.Describe(place)}";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var given = ActionBegan.ListCanaries(run.Timeline).ToList();
        var scan = new CanaryScan(given.Count == 0 ? run : run with { Canaries = run.Canaries.AddRange(given) });
        scan.Run([.. run.Disks, .. run.Exports, .. run.Outputs], cancellationToken);
        var writers = WrittenValues.In(run);
        // Sort, because the parallel scan finds leaks in no fixed order.
        var files = LastingLeaks.Deduplicate(scan.Tally.Leaks, run.Disks)
            .OrderByDescending(file => file.Count).ThenBy(file => run.Disks.IndexOf(file.Image)).ThenBy(file => file.Path, StringComparer.Ordinal)
            .ToList();
        var leaks = files.SelectMany(file => Leaks(file, scan, writers)).Concat(MarkerSet.FindGuessableKeys(run))
            .Concat(OldCleartext.Describe(scan.Tally.Leftovers, run)).ToList();
        var doubts = FindInconclusive(run, scan, writers).Concat(OpaqueExports.Find(run, leaks, cancellationToken))
            .Select(doubt => doubt with { IsDoubt = true }).ToList();
        var verdict = leaks.Count > 0 ? Verdict.Invalid : doubts.Count > 0 ? Verdict.Unknown : Verdict.Valid;
        return new CheckResult(Name, verdict, [.. leaks, .. doubts], BuildStatistics(run, scan))
        {
            Unlisted = [.. files.SelectMany(file => CountUnlisted(file, scan))],
        };
    }

    internal static bool MayRewrite(RunEvent happened) => happened is
    {
        Name: "rewrite-values" or "retire-storage-key",
        Data: RolloutEnded { Result: not RolloutResult.Unsupported },
    } || happened is { Kind: RunEventKind.FaultBegin, Name: "slow-rewrite" };

    /// <summary>
    /// Creates a finding for each recorded leak in a file, plus one for all that were only counted, so that those
    /// affect the verdict too.
    /// </summary>
    private static IEnumerable<Finding> Leaks(FileLeaks file, CanaryScan scan, WrittenValues writers)
    {
        var first = file.First.OrderBy(sighting => sighting.Origin.Offset).ToList();
        foreach (var sighting in first)
            yield return Leak(sighting, scan, writers);
        if (file.Count > first.Count)
        {
            var values = first.Count > 0 ? "more values" : "values";
            yield return new Finding(ExposureKinds.CanaryLeak,
                $"{file.Count - first.Count} {values} are in cleartext in {file.Path} of {file.Image.Node}")
            {
                Node = file.Image.Node,
                Capture = file.Image.Label,
                File = file.Path,
                IsRemainder = true,
                Weight = file.Count - first.Count,
            };
        }
    }

    private static IEnumerable<(Finding, long)> CountUnlisted(FileLeaks file, CanaryScan scan) =>
        from marker in file.All.Select(number => scan.Markers.Markers[number])
            .Except(file.First.Select(sighting => sighting.Marker))
        group marker by FindingCount.Generalize(marker.Canary?.Key) into same
        let like = new Finding(same.Key is null ? ExposureKinds.KeyLeak : ExposureKinds.CanaryLeak,
            "")
        { Key = same.Key, File = file.Path, Capture = file.Image.Label }
        select (like, same.LongCount());

    private static Finding Leak(Sighting leak, CanaryScan scan, WrittenValues writers)
    {
        var origin = leak.Origin;
        var wrapping = string.Join(" inside ", new[] { leak.Marker.Spelling, leak.Layer?.ToString() }.OfType<string>());
        var encoding = wrapping.Length > 0 ? $", as {wrapping}," : "";
        var where = DescribePlace(origin) + (leak.Reversed ? ", reversed" : "");
        var part = leak.Part is { } found
            ? $"{found.Trace ?? $"{found.Length} of the {leak.Marker.Value.Length} bytes of"} "
            : "";
        var (kind, message) = leak.Marker.Canary is { } canary
            ? (ExposureKinds.CanaryLeak,
                $"{part}a value of key {canary.Key}, written in {canary.Phase}, is in cleartext{encoding} in {where}, "
                    + $"{Why(origin, scan)}")
            : (ExposureKinds.KeyLeak, $"{part}{leak.Marker.Secret} is in cleartext{encoding} in {where}");
        return new Finding(kind, message)
        {
            Key = leak.Marker.Canary?.Key,
            Node = origin.Image.Label is CaptureLabel.Replies ? null : origin.Image.Node,
            Capture = origin.Image.Label,
            File = origin.File.Path,
            Offset = origin.Offset,
            Operations = leak.Marker.Canary is { } written ? writers.OperationsOf(written) : [],
        };
    }

    private static string DescribePlace(Origin origin) => origin.Image.Label switch
    {
        CaptureLabel.Exports => $"the export of {origin.Image.Node}",
        CaptureLabel.Printed => $"the output of {origin.Image.Node}",
        CaptureLabel.Starts => $"the output of a trial start or offline command of {origin.Image.Node}",
        CaptureLabel.Replies => "a node's reply or error message",
        _ => $"{Places.Describe(origin.Place)} of {origin.Image.QualifiedNode}",
    };

    private static string Why(Origin origin, CanaryScan scan) => scan.Rewritten.Contains(origin.Image)
        ? "although every old value was rewritten and compacted away"
        : $"which must be encrypted since {PlacementRules.SealingPhase(origin.Place)}";

    private static IEnumerable<Finding> FindInconclusive(RunRecord run, CanaryScan scan, WrittenValues writers)
    {
        if (run.Disks.IsEmpty)
            yield return new Finding(EvidenceKinds.NoDisk, "no disk was captured");
        var moments = new CaptureMoments(run);
        foreach (var image in run.Disks.Where(image => !moments.IsDuringTheRun(image)))
        {
            if (ControlMissing(run, image, scan) is { } missing)
                yield return new Finding(
                    EvidenceKinds.ControlDark,
                    $"positive control not found: the disk of {image.Node} ({image.Label}) shows {missing}, so the "
                        + $"search for cleartext proves nothing")
                { Node = image.Node, Capture = image.Label };
        }

        foreach (var (image, unseen) in run.Disks.Concat(run.Exports).SelectMany(image => image.Unseen.Select(unseen => (image, unseen))))
            yield return new Finding(EvidenceKinds.NotLookedAt, $"part of the disk of {image.Node} was not searched: {unseen}") { Node = image.Node, Capture = image.Label };
        foreach (var (image, file, reason) in scan.Unreadable.OrderBy(entry => run.Disks.IndexOf(entry.Image))
            .ThenBy(entry => entry.File, StringComparer.Ordinal)
            .ThenBy(entry => entry.Reason, StringComparer.Ordinal))
            yield return new Finding(EvidenceKinds.UnreadableFile, $"{file} of {image.Node} could not be read: {reason}") { Node = image.Node, Capture = image.Label, File = file };
        foreach (var phase in run.Canaries.Select(canary => canary.Phase).Distinct(StringComparer.Ordinal).Where(phase => scan.Rules.Rank(phase) < 0))
        {
            if (!Phase.All.Contains(phase) || run.Disks.Any(image => scan.Tally.Count(image, phase) > 0))
                yield return new Finding(EvidenceKinds.UnknownPhase, $"values were written in phase {phase}, which the run never reached");
        }

        foreach (var sighting in scan.Tally.Unclear.Take(ScanTally.DefaultListedPerFile))
            yield return Leak(sighting, scan, writers) with
            {
                Kind = EvidenceKinds.CanaryVisible,
                Message =
                $"a value of key {sighting.Marker.Canary!.Key} appears in {Places.Describe(sighting.Origin.Place)} of "
                    + $"{sighting.Origin.Image.Node}, but the same bytes occur in a key, a file format or an earlier "
                    + "value, so this need not be a leak"
            };
        if (scan.Markers.TooPlain > 0)
            yield return new Finding(EvidenceKinds.CanaryTooPlain,
                $"{scan.Markers.TooPlain} values, such as zeros or one repeated word, occur on any disk and were not "
                    + "searched for");
        if (scan.Markers.TooShort > 0)
            yield return new Finding(
                EvidenceKinds.CanaryTooShort, $"{scan.Markers.TooShort} values are too short to search for");
    }

    /// <summary>
    /// Checks the scan's positive control, and describes what is missing or returns null. The scan must find a value
    /// written before encryption. If no such value can be expected, it must find a wrapped key from the sidecar.
    /// </summary>
    private static string? ControlMissing(RunRecord run, DiskImage image, CanaryScan scan)
    {
        if (!run.Canaries.IsEmpty && !run.HasEncryptedControl && !scan.Rewritten.Contains(image)
            && !run.Timeline.Any(MayRewrite))
        {
            return scan.Tally.Count(image, Phase.Phase0) > 0 || (MayHaveEncryptedOldValues(run.Timeline) && scan.Tally.HasControl(image))
                ? null
                : "no value written in phase 0";
        }

        var hasControl = run.CanUnwrap && SidecarFile.Of(image) is not null;
        return hasControl && !scan.Tally.HasControl(image) ? "none of the wrapped keys of its own sidecar" : null;
    }

    /// <summary>
    /// Checks whether a member joined with an empty disk after storage encryption was enabled. Such a member encrypts
    /// old cleartext values as it replays the log, and its snapshots spread the encrypted copies.
    /// </summary>
    private static bool MayHaveEncryptedOldValues(ImmutableArray<RunEvent> timeline) => timeline
        .SkipWhile(happened => happened is not { Kind: RunEventKind.Phase, Name: Phase.Phase1 })
        .Any(happened => happened is { Kind: RunEventKind.NodeStart, Name: StartReason.Newcomer });

    /// <summary>
    /// Builds the scan statistics, including the number of distinct values found per phase and location.
    /// </summary>
    private static ImmutableSortedDictionary<string, long> BuildStatistics(RunRecord run, CanaryScan scan)
    {
        var looked = ImmutableSortedDictionary.CreateBuilder<string, long>(StringComparer.Ordinal);
        looked["bytes"] = scan.Tally.Bytes;
        looked["canaries"] = run.Canaries.Length - scan.Markers.TooShort;
        looked["searched-in-parts"] = scan.PartSearchCount;
        looked["files"] = run.Disks.Sum(image => image.Files.Length);
        looked["nodes"] = run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal).Count();
        looked["secrets"] = scan.Markers.Markers.Count(marker => marker.Secret is not null);
        looked["leaks"] = scan.Tally.Leaks.Sum(file => (long)file.Count);
        foreach (var phase in run.PhasesReached)
        {
            foreach (var place in Enum.GetValues<Place>())
            {
                var found = scan.Tally.Count(place, phase);
                if (found > 0)
                    looked[FoundName(phase, place)] = found;
            }
        }

        return looked.ToImmutable();
    }
}
