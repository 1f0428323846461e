using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Leftovers;

/// <summary>
/// Finds the temporary stores, snapshots and sidecars that outlive a node's recovery. The stop at the end of a run
/// may interrupt work too, so a file counts only if it is known to be from an earlier process.
/// </summary>
internal sealed class LeftoverChecker : IChecker
{
    public const string Title = "leftovers";

    /// <summary>
    /// The prefix of the counters for leftover temporary files that are not copies of data and so are not violations.
    /// </summary>
    public const string Scratch = "left behind: ";

    public string Name => Title;

    public static bool AppliesTo(RunRecord run) =>
        run.Timeline.Any(entry => entry.Data is KilledAtPoint) || FindAll(run).Any();

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("kills", run.Timeline.Count(entry => entry.Data is KilledAtPoint))
            .Add("files", FinalDisks(run).Sum(disk => disk.Files.Length))
            .AddRange(FinalDisks(run).SelectMany(disk => disk.Files)
                .Select(file => TemporaryPath.FindScratch(file.Path)).OfType<string>()
                .AggregateBy(name => Scratch + name, 0L, (count, _) => count + 1, StringComparer.Ordinal));
        if (!FinalDisks(run).Any())
        {
            var doubt = new Finding(EvidenceKinds.NoDisk, "no disk was captured") { IsDoubt = true };
            return new CheckResult(Name, Verdict.Unknown, [doubt], looked);
        }

        ImmutableArray<Finding> findings = [.. FindAll(run).Select(found => Describe(run, found, cancellationToken))];
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    private static IEnumerable<DiskImage> FinalDisks(RunRecord run) =>
        run.Disks.Where(disk => disk.Label == CaptureLabel.Final);

    private static IEnumerable<Leftover> FindAll(RunRecord run) =>
        from disk in FinalDisks(run)
        from files in disk.Files.GroupBy(file => TemporaryPath.Find(file.Path))
        where files.Key is not null
        let events = run.Timeline.Where(entry => entry.Nodes.Contains(disk.Node)).ToList()
        let kill = FindKill(events, files.Key!)
        where kill is not null || (files.Key!.Kind == TemporaryPath.Store && HasRestartedAndCaughtUp(events))
        select new Leftover(disk with { Files = [.. files], Beside = [] }, files.Key!, kill);

    /// <summary>
    /// Finds the kill that left a temporary file, or null. A temporary sidecar is blamed on the last kill, because
    /// kills do not record that folder's contents and the final stop does not write there.
    /// </summary>
    private static RunEvent? FindKill(List<RunEvent> events, TemporaryPath left)
    {
        var recovered = events.FindLast(entry => entry.Data is NodeStarted { Result: StartResult.Ready })?.Time;
        var kills = events.FindAll(entry => entry.Data is KilledAtPoint && entry.Time < recovered);
        return left.Kind == TemporaryPath.Sidecar
            ? kills.LastOrDefault()
            : kills.Find(entry => ((KilledAtPoint)entry.Data!).Temporary
                .Any(path => left.Path.EndsWith($"/{path}", StringComparison.Ordinal)));
    }

    /// <summary>
    /// Checks whether a node restarted and then caught up, so that no snapshot install can still need a temporary
    /// store.
    /// </summary>
    private static bool HasRestartedAndCaughtUp(List<RunEvent> events) =>
        events.Exists(
            entry => entry is { Name: not StartReason.First, Data: NodeStarted { Result: StartResult.Ready } })
        && events.Select(entry => entry.Data).OfType<ReplicaObserved>().ToList() is { Count: > 0 } replicas
        && replicas.TrueForAll(replica => replica.Applied >= replica.Committed);

    private static Finding Describe(RunRecord run, Leftover left, CancellationToken cancellationToken)
    {
        var scan = new CanaryScan(run);
        scan.Run([left.Disk], cancellationToken);
        var content = run.PhasesReached.Sum(phase => scan.Tally.Count(left.Disk, phase)) switch
        {
            0 when scan.Unreadable.Any() => "it could not be searched for cleartext",
            0 => "no cleartext was found in it",
            var values => $"it holds cleartext ({values} values)",
        };
        var message = $"{left.Disk.Node} keeps the temporary {left.Path.Kind} {left.Path.Path} after its recovery; "
            + content;
        return new Finding(RunKinds.Leftover, message)
        {
            Node = left.Disk.Node,
            Capture = left.Disk.Label,
            File = left.Path.Path,
            Variant = left.Path.Kind,
            Time = left.Kill?.Time,
        };
    }

    private sealed record Leftover(DiskImage Disk, TemporaryPath Path, RunEvent? Kill);
}
