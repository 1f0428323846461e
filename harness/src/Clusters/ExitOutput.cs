using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// A bounded, thread-safe buffer of the output that explains a process's exit. Keeps the last lines, or the beginning
/// of a crash report or usage text, which states its cause first.
/// </summary>
internal sealed partial class ExitOutput
{
    public const int TailLines = 60;
    public const int LinesBeforeReport = 20;
    public const int ReportLines = 100;
    public const int MaxLineLength = 2000;

    private readonly Lock _lock = new();
    private readonly Queue<string> _tail = new();
    private List<string>? _report;
    private int _reportLines;
    private bool _isDumping;

    public ImmutableArray<string> Lines
    {
        get
        {
            lock (_lock)
                return _report is null ? [.. _tail] : [.. _report];
        }
    }

    public static ImmutableArray<string> Of(IEnumerable<string> lines)
    {
        var output = new ExitOutput();
        foreach (var line in lines)
            output.Add(line);
        return output.Lines;
    }

    public void Add(string line)
    {
        var kept = line.Length > MaxLineLength ? line[..MaxLineLength] : line;
        lock (_lock)
        {
            // The suite asked for the dump, so it does not explain the end.
            _isDumping |= line == GoRuntime.DumpHead;
            if (_isDumping)
                return;

            // Discard a report if normal logging resumed long after it. A Go stack dump has no timestamps.
            if (_reportLines >= ReportLines && Timestamp().IsMatch(kept))
                (_report, _reportLines) = (null, 0);
            if (_report is null && ReportStart().IsMatch(kept))
                _report = [.. _tail.TakeLast(LinesBeforeReport)];
            if (_report is not null && _reportLines++ < ReportLines)
                _report.Add(kept);
            if (_tail.Count == TailLines)
                _tail.Dequeue();
            _tail.Enqueue(kept);
        }
    }

    [GeneratedRegex(
        @"^(panic: |fatal error: |SIG(SEGV|BUS|ABRT|ILL|FPE): |Unhandled exception"
            + "|flag provided but not defined|flag needs an argument|invalid .*for (flag )?-)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex ReportStart();

    [GeneratedRegex(@"\d{4}[/-]\d\d[/-]\d\d[ T]\d\d:\d\d", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Timestamp();
}
