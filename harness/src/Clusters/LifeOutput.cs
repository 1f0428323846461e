using System.Collections.Immutable;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// The lines of one process that explain its end, within a bound. As a rule these are the last ones. A crash report or
/// a usage text states its reason first and may be very long, so its beginning is kept instead. Thread-safe.
/// </summary>
internal sealed partial class LifeOutput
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
        var output = new LifeOutput();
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

            // A report that the process survived by far is not what ended it. A Go stack dump has no timestamps.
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
