using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>The inclusive score range of a sorted set read.</summary>
internal readonly record struct ScoreRange(double Least, double Highest)
{
    /// <summary>Parses bounds as Redis writes them, such as <c>(5 +inf</c>; nil means all scores.</summary>
    /// <exception cref="FormatException">The value is no range.</exception>
    public static ScoreRange Of(OperationValue asked)
    {
        if (asked.IsNil)
            return new ScoreRange(double.NegativeInfinity, double.PositiveInfinity);
        var text = asked.Count == 2 ? $"{asked[0]} {asked[1]}" : asked.Text;
        return text?.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [var least, var highest]
            ? new ScoreRange(ParseBound(least, Math.BitIncrement), ParseBound(highest, Math.BitDecrement))
            : throw new FormatException("its range is not two scores");
    }

    /// <exception cref="FormatException">The value is no number.</exception>
    public static double ParseScore(OperationValue score) => score.Integer ?? score.ToString().ToUpperInvariant() switch
    {
        "INF" or "+INF" or "##INF" => double.PositiveInfinity,
        "-INF" or "##-INF" => double.NegativeInfinity,
        var text => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException($"{CallText.OfValue(score)} is not a score"),
    };

    /// <summary>Returns the one value that stands for a score, so that <c>4.0</c> equals <c>4</c>.</summary>
    public static OperationValue ToValue(double score) => double.IsInteger(score) && Math.Abs(score) <= 1L << 53
        ? OperationValue.Of((long)score)
        : OperationValue.Of(score.ToString(CultureInfo.InvariantCulture));

    /// <param name="score">Nil for a member that is not there.</param>
    public bool Contains(OperationValue score) =>
        !score.IsNil && ParseScore(score) is var number && number >= Least && number <= Highest;

    public override string ToString() => $"{ToValue(Least)} to {ToValue(Highest)}";

    private static double ParseBound(string bound, Func<double, double> exclude) => bound switch
    {
        ['(', .. var open] => exclude(ParseBound(open, exclude: same => same)),
        _ when ParseScore(OperationValue.Of(bound)) is not double.NaN and var score => score,
        _ => throw new FormatException("NaN is not a score"),
    };
}
