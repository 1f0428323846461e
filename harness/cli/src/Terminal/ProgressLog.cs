using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Terminal;

/// <summary>
/// Throttles logged progress to one line per new phase or fault kind, or after 15 seconds of silence.
/// </summary>
internal sealed class ProgressLog(RunSnapshot first)
{
    private static readonly TimeSpan LongestSilence = TimeSpan.FromSeconds(15);

    private readonly HashSet<string> _faultsSeen = new(StringComparer.Ordinal);
    private RunSnapshot _printed = first;

    /// <summary>The line to print, with the rates since the last one; null if there is nothing new.</summary>
    public string? Next(RunSnapshot now)
    {
        var seen = _faultsSeen.Count;
        _faultsSeen.UnionWith(now.Faults.Select(fault => fault.Split(' ')[0]));
        if (_faultsSeen.Count == seen && now.Phase == _printed.Phase && now.Elapsed - _printed.Elapsed < LongestSilence)
            return null;
        var line = ProgressLine.Of(_printed, now);
        _printed = now;
        return line;
    }
}
