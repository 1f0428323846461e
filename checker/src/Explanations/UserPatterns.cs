using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// The regular expressions of known issues and settings. They match in linear time, whatever a user writes. Building
/// one takes milliseconds, so each is kept.
/// </summary>
internal static class UserPatterns
{
    private static readonly ConcurrentDictionary<(string Pattern, RegexOptions Options), Regex> Built = new();

    public static Regex Get(string pattern, RegexOptions options = RegexOptions.None) => Built.GetOrAdd(
        (pattern, options | RegexOptions.NonBacktracking),
        key => new Regex(GoPattern.Translate(key.Pattern), key.Options, Regex.InfiniteMatchTimeout));

    /// <summary>Whether it matches two texts without a word in common, and so tells no messages apart.</summary>
    public static bool MatchesAnything(string pattern) =>
        Get(pattern).IsMatch("qz 0: xj.") && Get(pattern).IsMatch("Vw 9, Kq");
}
