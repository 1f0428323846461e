using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Explanations;

/// <summary>
/// Adds a hint when a new error looks like a rewording of a known issue's error. The verdict is unchanged.
/// </summary>
internal static partial class NearMatches
{
    /// <summary>The minimum number of words that a similar error must share with a known one.</summary>
    private const int MinWords = 2;

    public static void ReportFinding(ExplanationContext context, IEnumerable<string> signatures, Finding finding)
    {
        var own = context.Evidence.SignatureOf(finding);
        var near = signatures.FirstOrDefault(known => known.Split(": ", 2) is [var mechanism, var error]
            && own.StartsWith(mechanism, StringComparison.Ordinal) && Resembles(error, finding.Variant ?? ""));
        if (near is not null)
            context.Decline($"\"{own}\" resembles its \"{near}\": if the error was reworded, add it to \"signature\"");
    }

    /// <summary>Adds a hint if a failure cited by a violation resembles the known error pattern.</summary>
    public static void ReportFailures(ExplanationContext context, string pattern, List<Attempt> failures)
    {
        var cited = context.Evidence.Violations.SelectMany(finding => finding.Operations).ToHashSet();
        var near = failures.Select(failure => failure.Completion).FirstOrDefault(reply =>
            cited.Contains(reply.Index) && pattern.Split('|').Any(known => Resembles(known, reply.Error!)));
        if (near is not null)
            context.Decline(
                $"\"{near.Error}\" resembles its \"{pattern}\": if the error was reworded, change \"error\"");
    }

    private static bool Resembles(string known, string error)
    {
        var words = WordsOf(known);
        var shared = WordsOf(error).Count(words.Contains);
        return shared >= MinWords && shared * 2 >= words.Count;
    }

    private static HashSet<string> WordsOf(string text) =>
        Word().Matches(text).Select(word => word.Value).ToHashSet(StringComparer.OrdinalIgnoreCase);

    [GeneratedRegex("[A-Za-z_]{3,}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Word();
}
