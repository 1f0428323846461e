using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>The paths of one run's files.</summary>
/// <param name="Root">The run's folder, <c>store/NAME/TIME</c>.</param>
internal sealed record RunFolder(string Root)
{
    /// <summary>The format of the start time in run folder names.</summary>
    internal const string TimeFormat = "yyyyMMdd'T'HHmmss.fff'Z'";

    /// <summary>The run's <c>NAME/TIME</c> path in the store, with symlinks such as <c>latest</c> resolved.</summary>
    public string Label => string.Join('/', Target.Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries).TakeLast(2));

    /// <summary>The run's start time: from its folder's name, its timeline, or else the date of its plan.</summary>
    public DateTimeOffset Started => TimeInName
        ?? (ReadFirstEvents().FirstOrDefault(entry => entry.Data is TimeOfDay) is { Data: TimeOfDay clock } made
            ? clock.Utc.AddTicks(-made.Time / TimeSpan.NanosecondsPerTick)
            : new DateTimeOffset(File.GetLastWriteTimeUtc(Plan)));

    /// <summary>The start time in the folder's name; null if the folder was renamed.</summary>
    internal DateTimeOffset? TimeInName => DateTimeOffset.TryParseExact(
        Path.GetFileName(Target).Split('-')[0], TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        ? time
        : null;

    /// <summary>The run's folder, resolved if <see cref="Root"/> is a symlink.</summary>
    public string Target =>
        Directory.Exists(Root) ? Directory.ResolveLinkTarget(Root, returnFinalTarget: true)?.FullName ?? Root : Root;

    public string Plan => Path.Combine(Root, "plan.json");

    public string History => Path.Combine(Root, "history.jsonl") is var plain
        && !File.Exists(plain) && File.Exists(plain + HistoryCompression.Suffix)
            ? plain + HistoryCompression.Suffix
            : plain;

    public string HistoryOf(string workload) => Path.Combine(Root, "histories", $"{workload}.jsonl");

    public string Timeline => Path.Combine(Root, "timeline.jsonl");

    public string Canaries => Path.Combine(Root, "canaries.jsonl");

    public string Verdict => Path.Combine(Root, "verdict.json");

    public string Confirmations => Path.Combine(Root, "known-issues", "confirmations.json");

    public string Summary => Path.Combine(Root, "summary.txt");

    public string Report => Path.Combine(Root, "report.html");

    /// <summary>Returns the path of a checker's diagram, such as <c>linearizable.svg</c>.</summary>
    public string Picture(string checker) => Path.Combine(Root, $"{checker}.svg");

    /// <summary>The path of the cluster's 32-byte KEK file.</summary>
    public string Kek => Path.Combine(Root, "kek");

    public string NextKek => $"{Kek}-next";

    public string Nodes => Path.Combine(Root, "nodes");

    public string Node(string id) => Path.Combine(Nodes, id);

    /// <summary>The folder that holds disk captures as <c>LABEL/NODE</c>.</summary>
    public string Captures => Path.Combine(Root, "captures");

    public string Capture(string label, string id) => Path.Combine(Captures, label, id);

    /// <summary>Returns the path of a scenario step's log or input file.</summary>
    internal string StepFile(string id, string extension) => Path.Combine(Root, "steps", $"{id}.{extension}");

    /// <summary>Reads the notes that precede the start of the nodes; none if the timeline cannot be read.</summary>
    internal ImmutableArray<RunEvent> ReadFirstEvents()
    {
        const int Count = 10;
        try
        {
            var lines = File.Exists(Timeline) ? File.ReadLines(Timeline).Take(Count) : [];
            using var head = new MemoryStream(Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => $"{line}\n"))));
            return TimelineReader.Read(head, Timeline);
        }
        catch (Exception e) when (e is MalformedInputException or IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>
    /// Reads the tested build from the timeline. Returns null if that is missing, corrupt or does not record it.
    /// </summary>
    public RunSubject? ReadSubject()
    {
        try
        {
            return File.Exists(Timeline) ? RunSubject.In(TimelineReader.ReadFile(Timeline)) : null;
        }
        catch (MalformedInputException)
        {
            return null;
        }
    }
}
