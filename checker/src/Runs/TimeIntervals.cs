using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>The time intervals of a run that lie outside a set of gaps, in nanoseconds since its start.</summary>
internal sealed class TimeIntervals
{
    private readonly List<(long Begin, long End)> _stretches = [];

    /// <param name="gaps">They may overlap, and the last must have no end.</param>
    public TimeIntervals(IEnumerable<(long Begin, long End)> gaps)
    {
        var begin = 0L;
        foreach (var gap in gaps.Order())
        {
            if (gap.Begin > begin)
                _stretches.Add((begin, gap.Begin));
            begin = Math.Max(begin, gap.End);
        }
    }

    public long Total => Between(0, long.MaxValue);

    /// <summary>Checks whether a request lies entirely within one interval.</summary>
    public bool Contains(Attempt attempt)
    {
        foreach (var (begin, end) in _stretches)
        {
            if (attempt.Completion.Time <= end)
                return attempt.Invocation.Time >= begin;
        }

        return false;
    }

    /// <summary>Returns the total length of the intervals within a time range, in nanoseconds.</summary>
    public long Between(long begin, long end) =>
        _stretches.Sum(stretch => Math.Max(0, Math.Min(end, stretch.End) - Math.Max(begin, stretch.Begin)));
}
