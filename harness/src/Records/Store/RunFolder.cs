using System.Globalization;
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

    /// <summary>The run's start time, from its folder name or else the plan's modification time.</summary>
    public DateTimeOffset Started => TimeInName ?? new DateTimeOffset(File.GetLastWriteTimeUtc(Plan));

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
