using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Builds and caches user-supplied regular expressions, using the non-backtracking engine so that matching takes linear
/// time.
/// </summary>
internal static class UserPatterns
{
    private static readonly ConcurrentDictionary<(string Pattern, RegexOptions Options), Regex> Built = new();

    public static Regex Get(string pattern, RegexOptions options = RegexOptions.None) => Built.GetOrAdd(
        (pattern, options | RegexOptions.NonBacktracking),
        key => new Regex(
            ProtobufSpaces.Widen(GoPattern.Translate(key.Pattern)), key.Options, Regex.InfiniteMatchTimeout));

    /// <summary>Checks whether a pattern is too broad, by testing it against two unrelated nonsense strings.</summary>
    public static bool MatchesAnything(string pattern) =>
        Get(pattern).IsMatch("qz 0: xj.") && Get(pattern).IsMatch("Vw 9, Kq");
}
