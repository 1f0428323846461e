using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Cli.Jobs.Twins;

/// <summary>
/// Prints and stores each failure of a running comparison when it is proven, so that an interrupt cannot lose it.
/// </summary>
internal sealed class ProvenFailures(TwinRequest request, string folder, TextWriter output)
{
    /// <summary>Later failures only get their title, since one change can have dozens.</summary>
    private const int MaxInFull = 3;

    private readonly Lock _lock = new();
    private readonly List<TwinDifference> _failures = [];

    /// <summary>The report of the comparison if it ends now. It is unknown unless a failure is proven.</summary>
    public TwinReport Report { get; private set; } = request.ReportInterruption();

    /// <summary>Adds a failure, or replaces an earlier description of it.</summary>
    public void Add(TwinDifference failure)
    {
        lock (_lock)
        {
            var at = _failures.TakeWhile(known => !IsSame(known, failure)).Count();
            var earlier = _failures.ElementAtOrDefault(at);
            if (earlier is null)
                _failures.Add(failure);
            else
                _failures[at] = failure;
            var report = Report with { Differences = [.. _failures] };
            Report = (request.Approved?.ApplyTo(report) ?? report).WriteReproductions(folder);
            Report.Write(folder);

            var item = new TwinItems(Report with { Differences = [Report.Differences[at]] }, request.Node).List()[0];
            var isShrunk = at < MaxInFull && failure.Requests.Length < earlier?.Requests.Length;
            if (item.Tone != Tone.Bad || (earlier is not null && !isShrunk))
                return;
            var title = $"{item.Label.ToUpperInvariant()}{(isShrunk ? ", shrunk:" : "")} {item.Text}";
            var details = at < MaxInFull ? item.ListDetails() : [];

            // Write it in one call, so that other output cannot interleave.
            output.WriteLine(string.Join('\n', details.Prepend(title).Select(line => PrintableText.Of(line))));
        }
    }

    private static bool IsSame(TwinDifference known, TwinDifference next) => known.Cause == next.Cause
        || (known.IsProvisional && next.IsOfLife && (known.Direction, known.Subject) == (next.Direction, next.Subject))
        || (known.IsOfLife == next.IsOfLife && next.Line is { } line && known.Line?.IsSameChange(line) == true);
}
