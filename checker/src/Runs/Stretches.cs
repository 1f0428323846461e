using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>What is left of a run without some gaps, in nanoseconds since its start.</summary>
internal sealed class Stretches
{
    private readonly List<(long Begin, long End)> _stretches = [];

    /// <param name="gaps">They may overlap, and the last must have no end.</param>
    public Stretches(IEnumerable<(long Begin, long End)> gaps)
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

    /// <summary>Whether an attempt lies within one stretch.</summary>
    public bool Contains(Attempt attempt)
    {
        foreach (var (begin, end) in _stretches)
        {
            if (attempt.Completion.Time <= end)
                return attempt.Invocation.Time >= begin;
        }

        return false;
    }

    /// <summary>Their nanoseconds between two moments.</summary>
    public long Between(long begin, long end) =>
        _stretches.Sum(stretch => Math.Max(0, Math.Min(end, stretch.End) - Math.Max(begin, stretch.Begin)));
}
