using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>The scores that a read asks for, both ends included.</summary>
internal readonly record struct ScoreRange(long Least, long Highest)
{
    /// <summary>Reads the text <c>5 9</c>; null for anything else.</summary>
    public static ScoreRange? Of(OperationValue asked) =>
        asked.Text?.Split(' ') is [var least, var highest] && long.TryParse(least, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var from)
            && long.TryParse(highest, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var to)
            ? new ScoreRange(from, to)
            : null;

    /// <param name="score">Null for a member that is not there.</param>
    public bool Contains(long? score) => score >= Least && score <= Highest;
}
