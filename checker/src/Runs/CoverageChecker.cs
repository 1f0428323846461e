using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Reports gaps in a run's coverage: faults without observed effects, avoided features, incomplete or missing disk
/// captures, and a plan that ended early. For older runs it only counts skipped faults. It never returns
/// <see cref="Verdict.Invalid"/>.
/// </summary>
internal sealed class CoverageChecker : IChecker
{
    public const string Title = "coverage";

    private static readonly ImmutableArray<string> Counted =
    [
        RunNote.SnapshotInstalled, RunNote.WorkloadSkipped, RunNote.SidecarPutBack, RunNote.CaptureSkipped,
        RunNote.CaptureGivenUp, RunNote.CaptureIncomplete, QuietPeriodSkipped.Name,
    ];

    public string Name => Title;

    /// <summary>The key under which a result counts how often a planned fault was left out because of a known issue.</summary>
    public static string AvoidedCount(string fault) => $"{fault}-avoided";

    /// <summary>
    /// Returns the name of the success counter for a fault or step that took effect only some of the time.
    /// </summary>
    public static string ReachedCount(string name) => $"{name}-reached";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var faults = PlanBegan.Find(run) is { } plan ? new FaultCoverage(plan, run) : null;
        var stops = run.Timeline.Select(Stopped).OfType<Finding>().ToList();

        // A plan that ended early has one finding, not one for each fault that was left.
        var gaps = faults is null ? Dropped(run) : stops.Count == 0 ? faults.Findings : [];
        ImmutableArray<Finding> unseen = [.. run.Timeline.Where(IsUnseen).Select(DescribeUncaptured), .. Lost(run), .. gaps, .. stops];
        var notes = run.Timeline.Where(happened => happened.Kind == RunEventKind.Note).ToLookup(note => note.Name, StringComparer.Ordinal);
        var looked = ImmutableSortedDictionary.CreateBuilder<string, long>();
        looked["captures"] = run.Timeline.Count(happened => happened.Kind == RunEventKind.Capture);
        looked["faults"] = run.Timeline.Count(happened => happened.Kind == RunEventKind.FaultBegin);
        foreach (var kind in notes[RunNote.FaultUnavailable].GroupBy(KindOf, StringComparer.Ordinal))
            looked[$"{kind.Key}-unavailable"] = kind.Count();
        foreach (var kind in notes[RunNote.FaultWithoutEffect].GroupBy(KindOf, StringComparer.Ordinal))
            looked[$"{kind.Key}-without-effect"] = kind.Count();
        foreach (var name in Counted.Where(name => notes[name].Any()))
            looked[name] = notes[name].Count();

        if (faults is not null)
            looked["faults-witnessed"] = faults.Witnessed;
        foreach (var (fault, count) in faults?.Avoided ?? [])
            looked[AvoidedCount(fault)] = count;
        foreach (var (fault, count) in faults?.PartlyReached ?? [])
            looked[ReachedCount(fault)] = count;
        return new CheckResult(Name, unseen.IsEmpty ? Verdict.Valid : Verdict.Unknown, unseen, looked.ToImmutable())
        {
            NotTested = [.. faults?.NotTested ?? []],
        };
    }

    private static bool IsUnseen(RunEvent happened) =>
        happened.Kind == RunEventKind.Unseen || happened is { Kind: RunEventKind.Note, Name: RunNote.CaptureGivenUp or RunNote.CaptureIncomplete };

    private static Finding DescribeUncaptured(RunEvent unseen) =>
        new(EvidenceKinds.NotCaptured,
            $"Not captured: {unseen.Detail}.")
        { Node = unseen.Nodes.FirstOrDefault(), IsDoubt = true };

    private static Finding? Stopped(RunEvent happened) => happened switch
    {
        { Kind: RunEventKind.Note, Name: RunNote.CutShort } =>
            new Finding(
                CoverageKinds.CutShort,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The user stopped the run after {happened.Time / 1e9:0.0} s, before its plan had finished."))
            {
                IsDoubt = true,
            },
        { Kind: RunEventKind.Note, Name: RunNote.Abandoned } =>
            new Finding(
                CoverageKinds.Abandoned,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The user aborted the run after {happened.Time / 1e9:0.0} s, so its disks were not captured."))
            {
                IsDoubt = true,
            },
        { Data: PlanStuck stuck } =>
            new Finding(CoverageKinds.PlanStuck, $"The rest of the plan was abandoned: {stuck.Describe()}.")
            {
                IsDoubt = true,
                Time = happened.Time,
            },
        _ => null,
    };

    /// <summary>Reports disk captures that the timeline records but the stored run no longer contains.</summary>
    private static IEnumerable<Finding> Lost(RunRecord run)
    {
        var there = run.Disks.Select(disk => (disk.Node, disk.Label)).ToHashSet();
        return from capture in run.Timeline
               where capture.Kind == RunEventKind.Capture
               from node in capture.Nodes
               where !there.Contains((node, capture.Name))
               select new Finding(EvidenceKinds.CaptureLost, $"Capture {capture.Name} of {node} is missing from the stored run: restore it, or check a complete run.") { Node = node, IsDoubt = true };
    }

    /// <summary>Reports each planned fault that was never injected as inconclusive.</summary>
    private static IEnumerable<Finding> Dropped(RunRecord run) => run.Timeline
        .Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.FaultDropped })
        .Select(note => new Finding(CoverageKinds.FaultDropped, $"A planned fault was not injected: {note.Detail}.") { Node = note.Nodes.FirstOrDefault(), IsDoubt = true });

    private static string KindOf(RunEvent note) => (note.Data as FaultSkipped)?.Fault ?? "fault";
}
