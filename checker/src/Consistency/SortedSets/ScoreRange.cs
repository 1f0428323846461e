using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>The inclusive score range of a sorted set read.</summary>
internal readonly record struct ScoreRange(long Least, long Highest)
{
    /// <summary>Parses a range such as <c>5 9</c>. Returns null for any other value.</summary>
    public static ScoreRange? Of(OperationValue asked) =>
        asked.Text?.Split(' ') is [var least, var highest] && long.TryParse(least, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var from)
            && long.TryParse(highest, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var to)
            ? new ScoreRange(from, to)
            : null;

    /// <param name="score">Null for a member that is not there.</param>
    public bool Contains(long? score) => score >= Least && score <= Highest;
}
