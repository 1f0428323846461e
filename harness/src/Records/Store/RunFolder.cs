using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Json;

namespace Elastickv.Jepsen.Harness.Records.Store;

/// <summary>Where everything of one run stands.</summary>
/// <param name="Root">The run's folder, <c>store/&lt;name&gt;/&lt;time&gt;</c>.</param>
public sealed record RunFolder(string Root)
{
    /// <summary>How folders are named after the moment at which their run began.</summary>
    internal const string TimeFormat = "yyyyMMdd'T'HHmmss.fff'Z'";

    /// <summary>Its place in the store, <c>&lt;name&gt;/&lt;time&gt;</c>, also if it was reached through <c>latest</c>.</summary>
    public string Label => string.Join('/', Target.Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries).TakeLast(2));

    /// <summary>When the run began, to the millisecond: what its folder says, or else the age of its plan.</summary>
    public DateTimeOffset Started => TimeInName ?? new DateTimeOffset(File.GetLastWriteTimeUtc(Plan));

    /// <summary>Null if the folder was renamed.</summary>
    internal DateTimeOffset? TimeInName => DateTimeOffset.TryParseExact(
        Path.GetFileName(Target).Split('-')[0], TimeFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
        ? time
        : null;

    /// <summary>The folder itself, where <see cref="Root"/> is a link to it.</summary>
    public string Target =>
        Directory.Exists(Root) ? Directory.ResolveLinkTarget(Root, returnFinalTarget: true)?.FullName ?? Root : Root;

    public string Plan => Path.Combine(Root, "plan.json");

    public string History => Path.Combine(Root, "history.jsonl") is var plain
        && !File.Exists(plain) && File.Exists(plain + HistoryCompression.Suffix)
            ? plain + HistoryCompression.Suffix
            : plain;

    /// <summary>The part of the history that is of one workload of several.</summary>
    public string HistoryOf(string workload) => Path.Combine(Root, "histories", $"{workload}.jsonl");

    public string Timeline => Path.Combine(Root, "timeline.jsonl");

    public string Canaries => Path.Combine(Root, "canaries.jsonl");

    public string Verdict => Path.Combine(Root, "verdict.json");

    public string Summary => Path.Combine(Root, "summary.txt");

    /// <summary>The run as a page for a browser.</summary>
    public string Report => Path.Combine(Root, "report.html");

    /// <summary>What a checker found, drawn: <c>linearizable.svg</c>.</summary>
    public string Picture(string checker) => Path.Combine(Root, $"{checker}.svg");

    /// <summary>The key-encryption key of the run's cluster, 32 bytes.</summary>
    public string Kek => Path.Combine(Root, "kek");

    /// <summary>The key that may have replaced it.</summary>
    public string NextKek => $"{Kek}-next";

    /// <summary>The folders of all nodes.</summary>
    public string Nodes => Path.Combine(Root, "nodes");

    /// <summary>The folder of one node, as it left it.</summary>
    public string Node(string id) => Path.Combine(Nodes, id);

    /// <summary>The captures of disks: <c>captures/&lt;label&gt;/&lt;node&gt;</c>.</summary>
    public string Captures => Path.Combine(Root, "captures");

    /// <summary>The capture of one node's disk.</summary>
    public string Capture(string label, string id) => Path.Combine(Captures, label, id);

    /// <summary>The log or the input of a scenario's call or program.</summary>
    internal string StepFile(string id, string extension) => Path.Combine(Root, "steps", $"{id}.{extension}");

    /// <summary>What the run tested; null if its timeline is missing, damaged or does not say.</summary>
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
