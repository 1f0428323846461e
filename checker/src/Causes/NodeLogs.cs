using Elastickv.Jepsen.Checker.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Extracts crashes, halts and restored snapshots from the nodes' final logs.</summary>
internal sealed class NodeLogs(RunRecord run)
{
    /// <summary>Halt messages within this many nanoseconds count as one halt, since several layers log it.</summary>
    private const long Burst = 2_000_000_000;

    private readonly Dictionary<string, List<(NodeError Error, Finding Place)>> _reports = new(StringComparer.Ordinal);

    /// <summary>
    /// Looks up the full crash report in a node's log, given the last line of its stack, which is all that the timeline
    /// recorded.
    /// </summary>
    /// <param name="ordinal">How many earlier events of the node have the same line.</param>
    public NodeError? FindCrash(string? node, string lastLine, int ordinal) =>
        node is null ? null : Reports(node).Select(report => report.Error)
            .Where(error => error.IsCrash && error.LastLine.Trim() == lastLine.Trim())
            .Take(ordinal + 1)
            .LastOrDefault();

    /// <summary>
    /// Returns a finding for each halt in a node's log. The log is the only evidence if the process stays alive with
    /// closed ports.
    /// </summary>
    public IEnumerable<Finding> FindHalts(string node)
    {
        Finding? previous = null;
        foreach (var (error, place) in Reports(node).Where(report => !report.Error.IsRace))
        {
            var isNew = previous is null || place.Time - previous.Time > Burst;
            previous = place;
            if (isNew)
                yield return place with { Message = $"{node} halted: {error.ShortText}", Variant = error.Signature, Frames = error.Frames };
        }
    }

    public IEnumerable<RestoredSnapshot> FindRestoredSnapshots(string node) =>
        Logs(node).SelectMany(log => log.Log.Read())
            .Select(line => RestoredSnapshot.Parse(line.Text, line.Time ?? 0))
            .OfType<RestoredSnapshot>();

    public List<(NodeError Error, Finding Place)> Reports(string node)
    {
        if (!_reports.TryGetValue(node, out var reports))
            _reports[node] = reports = Read(node, FatalReports.Parse);
        return reports;
    }

    /// <summary>Parses a node's logs and returns each error with its file, offset and time.</summary>
    public List<(NodeError Error, Finding Place)> Read(
        string node, Func<IEnumerable<string>, IEnumerable<NodeError>> parse)
    {
        var reports = new List<(NodeError Error, Finding Place)>();
        foreach (var (log, file) in Logs(node))
        {
            var places = new List<(long Offset, long? Time)>();
            foreach (var error in parse(log.Read().Select(Remember)))
                reports.Add((error, file with { Offset = places[error.Line].Offset, Time = places[error.Line].Time }));

            string Remember(LogLine line)
            {
                places.Add((line.Offset, line.Time));
                return line.Text;
            }
        }

        return reports;
    }

    public IEnumerable<LogLine> ReadLines(string node) => Logs(node).SelectMany(one => one.Log.Read());

    private IEnumerable<(NodeLog Log, Finding File)> Logs(string node) =>
        from image in run.Disks
        where image.Node == node && image.Label is CaptureLabel.Final or CaptureLabel.LeftBehind
        from file in image.Files
        where Places.Of(file.KnownPath) == Place.NodeLog
        select (new NodeLog(node, file, run.Timeline), new Finding(RunKinds.Halted, "") { Node = node, Capture = image.Label, File = file.Path });
}
