using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Says what a run did not do or see, so that nobody takes a verdict for more than it is. What a machine or a node cannot do, and faults that met nothing to hurt, are counted only. A disk that
/// was there to be looked at and was not seen, or not whole, is a doubt: a value in the clear may have stood on it. So is a capture that is no longer there, and a run that a person
/// stopped before its plan was done. Never answers
/// <see cref="Verdict.Invalid"/>.
/// </summary>
public sealed class CoverageChecker : IChecker
{
    private static readonly ImmutableArray<string> Counted = [RunNote.SnapshotInstalled, RunNote.WorkloadSkipped, RunNote.SidecarPutBack, RunNote.CaptureSkipped, RunNote.CaptureGivenUp, RunNote.CaptureIncomplete];

    public string Name => "coverage";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        ImmutableArray<Finding> unseen = [.. run.Timeline.Where(IsUnseen).Select(Doubt), .. Lost(run), .. Dropped(run), .. run.Timeline.Select(Stopped).OfType<Finding>()];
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

        return new CheckResult(Name, unseen.IsEmpty ? Verdict.Valid : Verdict.Unknown, unseen, looked.ToImmutable())
        {
            NotTested = [.. PlanBegan.Find(run)?.Avoided.Select(avoided => new Untested(UntestedReason.Avoided, avoided.Name, avoided.Reason)) ?? []],
        };
    }

    private static bool IsUnseen(RunEvent happened) =>
        happened.Kind == RunEventKind.Unseen || happened is { Kind: RunEventKind.Note, Name: RunNote.CaptureGivenUp or RunNote.CaptureIncomplete };

    private static Finding Doubt(RunEvent unseen) =>
        new("not-captured", $"Not captured: {unseen.Detail}.") { Node = unseen.Nodes.FirstOrDefault(), IsDoubt = true };

    private static Finding? Stopped(RunEvent happened) => happened switch
    {
        { Kind: RunEventKind.Note, Name: RunNote.CutShort } =>
            new Finding("cut-short", string.Create(CultureInfo.InvariantCulture, $"A person stopped the run after {happened.Time / 1e9:0.0} s, before its plan was done.")) { IsDoubt = true },
        { Kind: RunEventKind.Note, Name: RunNote.Abandoned } =>
            new Finding("abandoned", string.Create(CultureInfo.InvariantCulture, $"A person gave the run up after {happened.Time / 1e9:0.0} s, at its stage {happened.Detail}: its disks were not captured.")) { IsDoubt = true },
        _ => null,
    };

    /// <summary>Disks that were captured and that nobody has any more: a store from which a folder was taken away shows less than the run saw.</summary>
    private static IEnumerable<Finding> Lost(RunRecord run)
    {
        var there = run.Disks.Select(disk => (disk.Node, disk.Label)).ToHashSet();
        return from capture in run.Timeline
               where capture.Kind == RunEventKind.Capture
               from node in capture.Nodes
               where !there.Contains((node, capture.Name))
               select new Finding("capture-lost", $"The capture {capture.Name} of {node} was made and is no longer there: put it back, or judge a whole run.") { Node = node, IsDoubt = true };
    }

    /// <summary>What a plan promises and a run does not do, nobody has tested.</summary>
    private static IEnumerable<Finding> Dropped(RunRecord run) => run.Timeline
        .Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.FaultDropped })
        .Select(note => new Finding("fault-dropped", $"Planned and not done: {note.Detail}.") { Node = note.Nodes.FirstOrDefault(), IsDoubt = true });

    private static string KindOf(RunEvent note) => note.Detail?.Split(' ', 2) is [_, var rest] ? rest.Split(':')[0] : "fault";
}
