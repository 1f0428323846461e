using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the summary's fault counts, and each fault's nodes and times.</summary>
internal static class FaultSection
{
    private const int MaxLines = 60;

    public static IEnumerable<string> Lines(ImmutableArray<RunEvent> timeline, RunVerdict verdict)
    {
        var begins = timeline.Where(happened => happened.Kind == RunEventKind.FaultBegin).ToList();
        if (begins.Count == 0)
        {
            yield return "none";
        }
        else
        {
            foreach (var line in Lines(timeline, begins, verdict))
                yield return line;
        }

        foreach (var kind in ListSkipped(timeline))
            yield return kind;
    }

    /// <summary>Counts the faults skipped as unsupported or ineffective, by fault and reason.</summary>
    private static IEnumerable<string> ListSkipped(ImmutableArray<RunEvent> timeline) => timeline
        .Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.FaultUnavailable or RunNote.FaultWithoutEffect })
        .Select(happened => happened.Data).OfType<FaultSkipped>()
        .GroupBy(skipped => $"{skipped.Fault}: {skipped.Reason}", StringComparer.Ordinal)
        .Select(group => $"skipped {group.Count()}×: {group.Key}");

    private static IEnumerable<string> Lines(ImmutableArray<RunEvent> timeline, List<RunEvent> begins, RunVerdict verdict)
    {
        yield return string.Join(", ", begins.GroupBy(begin => begin.Name, StringComparer.Ordinal).Select(kind => $"{kind.Key} {kind.Count()}"));
        foreach (var begin in begins.Take(MaxLines))
            yield return $"{EventText.Time(begin)} – {End(timeline, begin)}  {begin.Name,-18} {EventText.Nodes(begin),-8} {Outcome(timeline, begin, verdict)}".TrimEnd();
        if (begins.Count > MaxLines)
            yield return $"and {begins.Count - MaxLines} more in timeline.jsonl";
    }

    private static string End(ImmutableArray<RunEvent> timeline, RunEvent begin) =>
        EndOf(timeline, begin) is { } end ? EventText.Time(end) : "not healed";

    /// <summary>Describes a fault's observed effect, healing and recovery time.</summary>
    private static string Outcome(ImmutableArray<RunEvent> timeline, RunEvent begin, RunVerdict verdict)
    {
        var step = (begin.Data as FaultBegan)?.Step;
        var witnessed = timeline.Where(happened => happened.Kind == FaultWitnessed.Kind)
            .Select(happened => happened.Data).OfType<FaultWitnessed>().FirstOrDefault(result => result.Step == step);
        var evidence = witnessed is null or { Outcome: FaultOutcome.Witnessed }
            ? witnessed?.Evidence
            : $"effect not observed: {witnessed.Evidence}";
        var note = (EndOf(timeline, begin)?.Data as FaultEnded)?.Note;
        return string.Join("; ", new[] { evidence, note, FindRecovery(verdict, begin) }.OfType<string>());
    }

    /// <summary>The recovery time of the fault that this event begins; null if there is none.</summary>
    internal static string? FindRecovery(RunVerdict verdict, RunEvent begin) => begin.Kind == RunEventKind.FaultBegin
        ? verdict.Recoveries.FirstOrDefault(one => one.Begin == begin.Time && one.Fault == begin.Name)?.ToString()
        : null;

    /// <summary>The event with which a fault was healed; null if it was not.</summary>
    internal static RunEvent? EndOf(ImmutableArray<RunEvent> timeline, RunEvent begin) => timeline.FirstOrDefault(happened =>
        happened.Kind == RunEventKind.FaultEnd
        && happened.Time >= begin.Time
        && (happened.Data as FaultEnded)?.Step == (begin.Data as FaultBegan)?.Step);
}
