using System.Globalization;
using System.Text;

namespace Elastickv.Node.Redis.Commands;

/// <summary>Formats scores as Redis does: plain integers, or the shortest round-trip form.</summary>
internal static class ScoreText
{
    private const double PlainIntegers = 1e17;

    public static byte[] Format(double score) => Encoding.ASCII.GetBytes(Text(score));

    private static string Text(double score)
    {
        if (double.IsInfinity(score))
            return score > 0 ? "inf" : "-inf";
        if (Math.Abs(score) < PlainIntegers && Math.Truncate(score) == score)
            return ((long)score).ToString(CultureInfo.InvariantCulture);
        return score.ToString("R", CultureInfo.InvariantCulture).Replace('E', 'e');
    }
}
