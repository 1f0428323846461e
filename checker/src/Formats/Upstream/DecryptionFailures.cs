using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Formats.Upstream;

/// <summary>
/// Recognizes errors in which a node failed to decrypt its own data. Only disk damage justifies them, so no list of
/// allowed errors may hide them.
/// </summary>
internal static partial class DecryptionFailures
{
    private const RegexOptions Options =
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    public static bool Matches(string? error) => error is not null && Failure().IsMatch(error) && !Other().IsMatch(error);

    /// <summary>Checks whether an error is an authentication failure, which a missing key cannot explain.</summary>
    public static bool IsCorruption(string error) => Corruption().IsMatch(error);

    [GeneratedRegex("message authentication|integrity check|tag mismatch", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Corruption();

    [GeneratedRegex(
        @"\bdecrypt|message authentication|integrity check|tag mismatch|unknown key_id|envelope (shorter|version)"
            + "|no cipher|reserved encryption_state",
        Options,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Failure();

    /// <summary>
    /// Matches errors that do not count as decryption failures: halts, which are reported separately, and errors of a
    /// key service, which may be unreachable.
    /// </summary>
    [GeneratedRegex(@"\b(halt|kek|kms|vault)\b", Options, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Other();
}
