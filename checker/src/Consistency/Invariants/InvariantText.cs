using System.Globalization;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

internal static class InvariantText
{
    private const double NanosecondsPerSecond = 1e9;

    /// <summary>Formats nanoseconds as seconds with three decimals.</summary>
    public static string Seconds(long nanoseconds) => (nanoseconds / NanosecondsPerSecond).ToString("0.000 s", CultureInfo.InvariantCulture);
}
