using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>A snapshot that a node took from its leader, as etcd's Raft library logs it.</summary>
/// <param name="Index">The last entry that it covers.</param>
/// <param name="Begin">The earliest time of the install, given the precision of a log.</param>
/// <param name="End">The latest time.</param>
internal sealed partial record RestoredSnapshot(ulong Index, long Begin, long End)
{
    private const long Second = 1_000_000_000;

    /// <summary>Parses a "restored snapshot" log line; returns null for any other line.</summary>
    public static RestoredSnapshot? Parse(string line, long time) => Pattern().Match(line) is { Success: true } match
        ? new(ulong.Parse(match.Groups["index"].ValueSpan, CultureInfo.InvariantCulture),
            time - CauseFinder.LogPrecision,
            time + Second)
        : null;

    [GeneratedRegex(
        @"restored snapshot \[index: (?<index>[0-9]{1,18})",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Pattern();
}
