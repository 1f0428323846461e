using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Reports.Logs;

/// <summary>Reads one node's log from a stored run for reports.</summary>
internal sealed class StoredLog(StoredRun run, DiskImage disk, DiskFile file)
{
    /// <summary>
    /// The tolerance, in nanoseconds, for matching log lines to the timeline. Logs have one-second precision, and older
    /// runs align them only by the first start.
    /// </summary>
    public const long TimeTolerance = 3_000_000_000;

    private const long Second = 1_000_000_000;

    public string Node => disk.Node;

    public DiskFile File => file;

    /// <summary>The log's path relative to the run folder.</summary>
    public string Location =>
        $"{(disk.Label == CaptureLabel.LeftBehind ? "nodes" : $"captures/{disk.Label}")}/{Node}/{file.Path}";

    /// <summary>The lines with which the node exited, halted or refused to start. A killed node has none.</summary>
    public IEnumerable<string> FatalMessages => run.Timeline.Where(IsOwn)
        .Select(entry => entry.Data switch
        {
            NodeExited { Signal: not NodeExited.SigKill } exited => exited.Message,
            NodeStarted { Result: StartResult.Refused } refused => refused.Message,
            _ => null,
        })
        .OfType<string>()
        .Where(message => !string.IsNullOrWhiteSpace(message));

    public static IEnumerable<StoredLog> All(StoredRun run) =>
        from disk in run.Disks
        where disk.Label is CaptureLabel.Final or CaptureLabel.LeftBehind
        from file in disk.Files
        where Places.Of(file.Path) == Place.NodeLog
        select new StoredLog(run, disk, file);

    /// <summary>
    /// Reads the log with timestamps made monotonic and clamped to the run, even if the node's clock was skewed.
    /// </summary>
    public IEnumerable<LogLine> Read()
    {
        // Times are late by up to a second or, without the wall clock, the length of the first start. Take the middle.
        var made = run.Timeline.FirstOrDefault(entry => entry.Name == RunNote.ClusterMade);
        var launched = made?.Time;
        var ready = run.Timeline.FirstOrDefault(entry => entry.Kind == RunEventKind.NodeStart && IsOwn(entry))?.Time;
        var early = ((made?.Data is TimeOfDay ? Second : ready - launched) / 2) ?? 0;
        var (end, last) = (run.Timeline.LastOrDefault()?.Time ?? 0, launched ?? 0);
        foreach (var line in new NodeLog(Node, file, run.Timeline).Read())
        {
            if (line.Time - early is { } time && time > last && time <= end + TimeTolerance)
                last = Math.Min(time, end);
            yield return line with { Time = last };
        }
    }

    /// <summary>
    /// Finds, for each cause, the index of the log line that proves it, or else of the last line logged before it; -1
    /// if neither exists.
    /// </summary>
    public (int Index, bool IsProof)[] Locate(IReadOnlyList<Cause> causes)
    {
        var proofs = causes.Select(RecognizeProof).ToArray();
        var found = Array.ConvertAll(proofs, _ => (Index: -1, IsProof: false));
        foreach (var (index, line) in causes.Count == 0 ? [] : Read().Index())
        {
            for (var i = 0; i < found.Length; i++)
            {
                if (!found[i].IsProof && proofs[i](line) is var isProof && (isProof || line.Time <= causes[i].Time))
                    found[i] = (index, isProof);
            }
        }

        return found;
    }

    private Func<LogLine, bool> RecognizeProof(Cause cause)
    {
        if (cause.First is { Offset: { } offset } finding && finding.Node == Node && finding.File == file.Path)
            return line => line.Offset + line.Text.Length >= offset;
        var lastWords = run.Timeline
            .Where(entry => IsOwn(entry) && entry.Time >= cause.Time && entry.Time <= cause.Time + TimeTolerance)
            .Select(entry => (entry.Data as NodeExited)?.Message ?? (entry.Data as NodeStarted)?.Message)
            .FirstOrDefault(message => !string.IsNullOrWhiteSpace(message));
        return line => lastWords is not null && line.Text.Contains(lastWords, StringComparison.Ordinal);
    }

    private bool IsOwn(RunEvent entry) => entry.Nodes.Contains(Node);
}
