using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The indexes in the <c>newRaft</c> line that etcd's Raft library logs at startup. The line does not name the group.
/// </summary>
/// <param name="Time">The end of the second in which it was logged.</param>
/// <param name="Applied">The node applies every entry above this index, even if it has done so before.</param>
/// <param name="Last">The last index of its log.</param>
internal sealed partial record RaftStart(string Node, long Time, ulong Applied, ulong Last)
{
    public static List<RaftStart> FindAll(RunEvidence evidence) => evidence.GetOrCreate(() => (
        from node in evidence.Run.Nodes
        from line in evidence.Logs.ReadLines(node)
        let start = Line().Match(line.Text)
        where start.Success
        select new RaftStart(node, line.Time ?? 0, Number(start, "applied"), Number(start, "last"))).ToList());

    private static ulong Number(Match match, string name) =>
        ulong.TryParse(match.Groups[name].ValueSpan, CultureInfo.InvariantCulture, out var number) ? number : 0;

    [GeneratedRegex(
        @"INFO: newRaft .*, commit: [0-9]{1,18}, applied: (?<applied>[0-9]{1,18})\b"
            + "(, lastindex: (?<last>[0-9]{1,18}))?",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Line();
}
