using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports;

/// <summary>Formats the summary's description of a run's settings, build and timing.</summary>
internal static class RunSection
{
    /// <summary>The name of the timeline note that records the driver.</summary>
    public const string DriverNote = "driver";

    /// <summary>The name of the timeline note that records the client library.</summary>
    public const string ClientNote = "client";

    public static IEnumerable<string> Lines(StoredRun run)
    {
        var settings = run.Plan.Settings;
        yield return $"seed {run.Plan.Seed}, {TextLayout.Count(settings.Nodes, "node")}, "
            + $"time limit {settings.TimeLimit.TotalSeconds:0.#} s";
        yield return $"workload {settings.Workload}: {TextLayout.Count(settings.Concurrency, "client")}, "
            + $"up to {settings.Rate} operations a second";
        foreach (var skipped in run.Timeline.Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.WorkloadSkipped }))
            yield return $"skipped: {skipped.Detail}";
        if (Note(run, DriverNote) is { } driver)
            yield return driver;
        foreach (var (label, value) in run.Tested.Facts)
            yield return $"{label.ToLowerInvariant()}: {value}";
        foreach (var line in Subject(RunSubject.In(run.Timeline)))
            yield return line;
        if (settings.Unencrypted)
            yield return "encryption is off";
        if (Note(run, ClientNote) is { } client)
            yield return $"{client}; {Effect(run)}";
        foreach (var line in TimeSection.Lines(run))
            yield return line;
        if (settings.Defect is { } defect && run.Subject.Defect is null)
            yield return $"planted defect: {defect}";
        if (run.Timeline.FirstOrDefault(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.CutShort }) is { } stopped)
            yield return $"interrupted after {EventText.Time(stopped).TrimStart()}, before the plan was finished";
        if (run.Timeline.FirstOrDefault(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.ClockSet }) is { } set)
            yield return $"the clock of this machine was set {set.Detail} after {EventText.Time(set).TrimStart()}, so time-dependent checks are skipped from then on";
        if (run.TornHistory)
            yield return "the last line of the history is incomplete and was ignored";
    }

    private static IEnumerable<string> Subject(RunSubject? subject)
    {
        if (subject is null)
            yield break;
        if (!subject.Arguments.IsEmpty)
            yield return $"extra node arguments: {ShellWords.Join(subject.Arguments)}";
        if (!subject.Variables.IsEmpty)
            yield return $"extra node environment: {ShellWords.Join(subject.Variables)}";
    }

    private static string? Note(StoredRun run, string name) => run.Timeline.FirstOrDefault(happened => happened.Kind == RunEventKind.Note && happened.Name == name)?.Detail;

    /// <summary>
    /// Summarizes failed connections and unexpected node exits, both of which an incompatible client library can cause.
    /// </summary>
    private static string Effect(StoredRun run)
    {
        var unconnected = run.History.Count(operation => operation.Error?.StartsWith($"{OwnWords.NotSent}connect", StringComparison.Ordinal) == true);
        var ended =
            run.Timeline.Where(happened => happened.Kind == RunEventKind.NodeExit && happened.Name != ExitReason.Host)
            .SelectMany(happened => happened.Nodes)
            .Distinct(StringComparer.Ordinal)
            .ToList();
        return string.Create(CultureInfo.InvariantCulture, $"{unconnected} operations could not connect, {(ended.Count == 0 ? "no node" : string.Join(" and ", ended))} exited unexpectedly");
    }
}
