using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>Validation and matching helpers for the parameters of known-issue rules.</summary>
internal static class Parameters
{
    private const double MaxSeconds = 86_400;

    public static long ToNanoseconds(double seconds) => (long)(seconds * 1e9);

    /// <summary>Matches in linear time, whatever the pattern. A missing pattern matches everything.</summary>
    public static bool Matches(string? pattern, string? text) =>
        pattern is null || UserPatterns.Get(pattern).IsMatch(text ?? "");

    public static void Require(bool holds, string otherwise)
    {
        if (!holds)
            throw new FormatException(otherwise);
    }

    public static void CheckPattern(string? pattern, string field)
    {
        try
        {
            Require(pattern is null || !Matches(pattern, ""), $"\"{field}\" matches every text: make it specific");
        }
        catch (Exception exception) when (exception is ArgumentException or NotSupportedException)
        {
            throw new FormatException(
                $"\"{field}\" is not a usable regular expression: {exception.Message}", exception);
        }
    }

    public static void CheckSeconds(double? seconds, string field) =>
        Require(seconds is null or (>= 0 and <= MaxSeconds), $"\"{field}\" must be between 0 and {MaxSeconds}");

    public static void CheckTexts(ImmutableArray<string> texts, string field) =>
        Require(!texts.Any(string.IsNullOrWhiteSpace), $"\"{field}\" has an empty item: complete or remove it");

    public static void CheckSignatures(ImmutableArray<string> signatures)
    {
        Require(!signatures.IsEmpty, "an explanation lacks its \"signature\": draft one with the command known-issue");
        CheckTexts(signatures, "signature");
    }

    /// <summary>
    /// Matches a pattern against a failed operation's error. Client timeouts also match by the wording of earlier
    /// releases.
    /// </summary>
    public static bool MatchesFailure(string pattern, Operation failed) => Matches(pattern, failed.Error)
        || (failed.Failure == Failure.TimedOut && Matches(pattern, ReleasedFailures.Timeout));
}
