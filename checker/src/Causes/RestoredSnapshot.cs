using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>A snapshot that a node took from its leader, as etcd's Raft library logs it.</summary>
/// <param name="Begin">The earliest time of the install, given the precision of a log.</param>
/// <param name="End">The latest time.</param>
internal sealed record RestoredSnapshot(long Begin, long End)
{
    private const long Second = 1_000_000_000;

    /// <summary>Parses a "restored snapshot" log line; returns null for any other line.</summary>
    public static RestoredSnapshot? Parse(string line, long time) =>
        line.Contains(LogLines.RestoredSnapshot, StringComparison.Ordinal)
            ? new(time - CauseFinder.LogPrecision, time + Second)
            : null;
}
