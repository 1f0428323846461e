using System.Globalization;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// Finds the failed decryptions of stored values that a reply may hide behind a fixed text. The store counts each in a
/// metric, and S3, SQS and the background tasks log its error. DynamoDB logs nothing.
/// </summary>
internal static partial class DecryptionSigns
{
    public const string TagMismatch = "tag mismatch", UnknownKey = "unknown key", Malformed = "malformed value";

    private const string Metric = MetricNames.DecryptFailures;

    /// <summary>Lists the reasons for which a page of metrics counts failures, with their counts.</summary>
    public static Dictionary<string, long> Count(string page) => page.Split('\n')
        .Where(line => line.StartsWith(Metric, StringComparison.Ordinal) && line.Split('{', ' ')[0] == Metric)
        .GroupBy(Classify, ReadValue, StringComparer.Ordinal)
        .Where(same => same.Sum() > 0)
        .ToDictionary(same => same.Key, same => same.Sum(), StringComparer.Ordinal);

    /// <summary>Returns the reason of the failure that a line of the log shows; null if it shows none.</summary>
    public static string? FindInLog(string line) => StoreError.IsMatch(line) ? Classify(line) : null;

    /// <summary>Returns the reason for an error, or for a sample of the metric.</summary>
    public static string Classify(string text) =>
        Mismatch.IsMatch(text) ? TagMismatch : MissingKey.IsMatch(text) ? UnknownKey : Malformed;

    [GeneratedRegex(
        "store: (decrypt value|decode envelope|encrypted value (failed integrity|present but no cipher))",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex StoreError { get; }

    [GeneratedRegex("tag.mismatch|integrity|message authentication", RegexOptions.None, 60_000)]
    private static partial Regex Mismatch { get; }

    [GeneratedRegex("unknown.key|no cipher", RegexOptions.None, 60_000)]
    private static partial Regex MissingKey { get; }

    private static long ReadValue(string sample) =>
        double.TryParse(sample.Split(' ')[^1], CultureInfo.InvariantCulture, out var value) ? (long)value : 0;
}
