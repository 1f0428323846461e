using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Tells when a node led, by the terms of the Raft log wherever polling saw no leader. Polling misses a leader that is
/// paused whenever it is asked, although it serves in between.
/// </summary>
internal sealed class LoggedLeadership
{
    private readonly Leadership _polled;
    private readonly List<Term> _terms;

    private LoggedLeadership(RunEvidence evidence)
    {
        var log = LogProofs.Read(evidence);
        _polled = evidence.Leadership;
        _terms = [.. log.Replay.Groups.SelectMany(group => ListTerms(evidence, log, group))];
    }

    public static LoggedLeadership Of(RunEvidence evidence) =>
        evidence.GetOrCreate(() => new LoggedLeadership(evidence));

    /// <summary>The first moment within a period at which a node led; null if it did not.</summary>
    /// <param name="group">The group that it must lead; null for any.</param>
    public long? FindFirstLead(string node, long begin, long end, GroupReplay? group = null) => _terms
        .Where(term => term.Leader == node && (group ?? term.Group) == term.Group)
        .Where(term => term.Begin <= end && term.End >= begin)
        .Select(term => _polled.IsKnown
            ? term.Polled.FindFirstGap(Math.Max(begin, term.Begin), Math.Min(end, term.End))
            : Math.Max(begin, term.Begin))
        .Append((group is null ? _polled : _polled.InGroup(group.Id)).FindFirstLead(node, begin, end))
        .Min();

    /// <summary>
    /// Bounds each term by the requests of the terms around it. Of terms without a request only the last counts, since
    /// the stored votes of the others may be those of a candidate that lost.
    /// </summary>
    private static IEnumerable<Term> ListTerms(RunEvidence evidence, LoggedWrites log, GroupReplay raft) =>
        from led in raft.Leaders
        where led.Key == raft.Leaders.Keys.Max() || raft.Requests.Exists(request => request.Term == led.Key)
        let before = raft.Requests.FindLast(request => request.Term < led.Key)
        let after = raft.Requests.Find(request => request.Term > led.Key)
        select new Term(
            raft,
            evidence.Leadership.InGroup(raft.Id),
            led.Value,
            before is null ? long.MinValue : evidence.TimeOf(log.SpanOf(before).After),
            after is null ? long.MaxValue : evidence.TimeOf(log.SpanOf(after).Before));

    private sealed record Term(GroupReplay Group, Leadership Polled, string Leader, long Begin, long End);
}
