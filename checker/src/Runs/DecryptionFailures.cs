using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Recognizes that a node could not decrypt what it had stored. Only a damaged disk can cause that, so no list of
/// lawful errors and no quarantine may cover it.
/// </summary>
internal static partial class DecryptionFailures
{
    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    public static bool IsOne(string? error) => error is not null && Failure().IsMatch(error) && !Other().IsMatch(error);

    /// <summary>Whether the node had the key, and the data did not fit it. A missing key does not explain that.</summary>
    public static bool IsCorruption(string error) => Corruption().IsMatch(error);

    [GeneratedRegex("message authentication|integrity check|tag mismatch", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Corruption();

    [GeneratedRegex(
        @"\bdecrypt|message authentication|integrity check|tag mismatch|unknown key_id|envelope (shorter|version)"
            + "|no cipher|reserved encryption_state",
        Options,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Failure();

    /// <summary>A halt is reported as a stop, and a key service may be unreachable.</summary>
    [GeneratedRegex(@"\b(halt|kek|kms|vault)\b", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Other();
}
