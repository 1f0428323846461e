using System.Globalization;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>Parses and formats integers and scores by Redis's rules.</summary>
internal static class RedisNumbers
{
    private const NumberStyles Real =
        NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;

    /// <summary>
    /// Parses an integer in canonical form, without a plus sign, spaces or leading zeros. Returns null otherwise.
    /// </summary>
    public static long? ParseInteger(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
        && Format(value) == text
            ? value
            : null;

    public static double? ParseScore(string? text) => text?.ToUpperInvariant() switch
    {
        "INF" or "+INF" or "INFINITY" or "+INFINITY" => double.PositiveInfinity,
        "-INF" or "-INFINITY" => double.NegativeInfinity,
        _ => double.TryParse(text, Real, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value
            : null,
    };

    public static string Format(long value) => value.ToString(CultureInfo.InvariantCulture);

    public static string Format(double score) => score switch
    {
        double.PositiveInfinity => "inf",
        double.NegativeInfinity => "-inf",
        0 => "0",
        _ => score.ToString("R", CultureInfo.InvariantCulture),
    };
}
