using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>
/// What a node wrote to its log, on the clock of the run. Its own clock tells the second and may be set to anything, so only differences count: the first line was written
/// when the node was first started.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="file">Its log.</param>
/// <param name="timeline">The timeline of the run.</param>
public sealed partial class NodeLog(string node, DiskFile file, ImmutableArray<RunEvent> timeline)
{
    /// <summary>So much of a log is read, from its beginning.</summary>
    private const long MaximumLength = 256L << 20;

    /// <summary>The lines, as far as the log can be read.</summary>
    public IEnumerable<LogLine> Read()
    {
        var start = timeline.FirstOrDefault(happened => happened is { Kind: RunEventKind.NodeStart, Name: StartReason.First } && happened.Nodes.Contains(node))?.Time;
        using var log = Open();
        DateTime? began = null;
        long? time = null;
        long offset = 0;
        while (offset < MaximumLength && Next(log) is { } line)
        {
            if (TimeOf(line) is { } written)
            {
                began ??= written;
                time = start + (long)(written - began.Value).TotalNanoseconds;
            }

            yield return new LogLine(offset, time, line);
            offset += line.Length + 1;
        }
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

    private static DateTime? TimeOf(string line) =>
        TimeStamp().Match(line) is { Success: true } stamp && DateTime.TryParseExact(stamp.Groups["time"].Value, "yyyy/MM/dd HH:mm:ss", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : null;

    /// <summary>As Go's log package writes it, behind a prefix such as <c>raft</c>.</summary>
    [GeneratedRegex(@"^[a-z]{0,12}(?<time>\d{4}/\d\d/\d\d \d\d:\d\d:\d\d)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TimeStamp();
}
