using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// What a node wrote to its log, on the clock of the run. Timestamps have whole seconds, so a line gets the end of
/// its second: an effect must not come before its cause.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="file">Its log.</param>
/// <param name="timeline">The timeline of the run.</param>
public sealed partial class NodeLog(string node, DiskFile file, ImmutableArray<RunEvent> timeline)
{
    /// <summary>So much of a log is read, from its beginning.</summary>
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
    /// The first line was written before the node was first ready. That bound stands in for the wall clock if the run
    /// did not record one, or if the node's clock disagrees with it, as that of a remote Docker engine may.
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

    /// <summary>What cannot be read ends the log; the scan of the disks reports it.</summary>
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

    /// <summary>As Go's log package writes it, behind a prefix such as <c>raft</c>.</summary>
    [GeneratedRegex(@"^[a-z]{0,12}(?<time>\d{4}/\d\d/\d\d \d\d:\d\d:\d\d)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TimeStamp();
}
