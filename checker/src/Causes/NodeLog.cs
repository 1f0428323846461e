using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// Reads a node's log and converts its timestamps to the run's clock. They have whole seconds and are rounded up, so
/// that an effect never precedes its cause.
/// </summary>
internal sealed partial class NodeLog(string node, DiskFile file, ImmutableArray<RunEvent> timeline)
{
    /// <summary>The maximum number of characters read from the start of a log.</summary>
    private const long MaximumLength = 256L << 20;
    private const long Second = 1_000_000_000;

    /// <summary>Time zones differ by multiples of this many seconds.</summary>
    private const double ZoneStep = 15 * 60;

    /// <summary>The lines, as far as the log can be read.</summary>
    public IEnumerable<LogLine> Read()
    {
        using var log = Open();
        (DateTime Written, long? Time)? first = null;
        long? time = null;
        long offset = 0;
        while (offset < MaximumLength && Next(log) is { } line)
        {
            if (TimeOf(line) is { } written)
            {
                first ??= (written, PlaceFirstLine(written));
                time = first.Value.Time + (long)(written - first.Value.Written).TotalNanoseconds;
            }

            yield return new LogLine(offset, time, line);
            offset += line.Length + 1;
        }
    }

    /// <summary>
    /// Converts the log's first timestamp to the run's clock. Falls back to the time at which the node was first ready
    /// if the run recorded no wall clock or the node's clock disagrees with it, as on a remote Docker engine.
    /// </summary>
    private long? PlaceFirstLine(DateTime written)
    {
        var ready = timeline.FirstOrDefault(entry =>
            entry is { Kind: RunEventKind.NodeStart, Name: StartReason.First } && entry.Nodes.Contains(node))?.Time;
        if (timeline.FirstOrDefault(entry => entry.Name == RunNote.ClusterMade) is not { Data: TimeOfDay clock } made)
            return ready;
        var elapsed = Math.IEEERemainder((written - clock.Utc.UtcDateTime).TotalSeconds, ZoneStep);
        var earliest = made.Time + (long)(elapsed * Second);
        return earliest + Second < made.Time || earliest > ready ? ready : earliest + Second;
    }

    private StreamReader? Open()
    {
        try
        {
            return new StreamReader(file.Open());
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>
    /// Reads the next line, or returns null at the end or on an I/O error, which the disk scan reports.
    /// </summary>
    private static string? Next(StreamReader? log)
    {
        try
        {
            return log?.ReadLine();
        }
        catch (IOException)
        {
            return null;
        }
    }

    internal static DateTime? TimeOf(string line) =>
        TimeStamp().Match(line) is { Success: true } stamp && DateTime.TryParseExact(stamp.Groups["time"].Value, "yyyy/MM/dd HH:mm:ss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : null;

    /// <summary>Matches a timestamp of Go's log package, after an optional prefix such as <c>raft</c>.</summary>
    [GeneratedRegex(@"^[a-z]{0,12}(?<time>\d{4}/\d\d/\d\d \d\d:\d\d:\d\d)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TimeStamp();
}
