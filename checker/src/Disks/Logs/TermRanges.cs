using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>A set of entries of one log. Those of a term are consecutive, so each term has one range.</summary>
internal sealed class TermRanges
{
    private readonly Dictionary<ulong, (ulong First, ulong Last)> _ranges = [];

    public bool Contains(ulong index, ulong term) =>
        _ranges.TryGetValue(term, out var range) && range.First <= index && index <= range.Last;

    /// <summary>The highest index among the earlier terms, or 0.</summary>
    public ulong LastBefore(ulong term) =>
        _ranges.Where(range => range.Key < term).Select(range => range.Value.Last).DefaultIfEmpty().Max();

    /// <summary>Adds a log's entries up to and including an index.</summary>
    public void Add(LogTerms log, ulong until)
    {
        foreach (var (first, last, term) in log.Runs.Where(run => run.First <= until))
            Add(term, first, Math.Min(last, until));
    }

    public void Add(TermRanges other)
    {
        foreach (var (term, (first, last)) in other._ranges)
            Add(term, first, last);
    }

    private void Add(ulong term, ulong first, ulong last)
    {
        var (from, to) = _ranges.GetValueOrDefault(term, (first, last));
        _ranges[term] = (Math.Min(from, first), Math.Max(to, last));
    }
}
