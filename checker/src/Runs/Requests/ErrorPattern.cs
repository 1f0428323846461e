using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Formats.Upstream;

namespace Elastickv.Jepsen.Checker.Runs.Requests;

/// <summary>Builds the regular expression with which a user can declare an error as expected.</summary>
internal static partial class ErrorPattern
{
    private const int MaxAlternatives = 5;

    /// <summary>
    /// Returns an anchored pattern for the errors, with wildcards for numbers and for the words in which they differ.
    /// </summary>
    public static string Create(IEnumerable<string> errors)
    {
        var shapes = errors.Distinct(StringComparer.Ordinal)
            .Select(error => ErrorTexts.Unwrap(error).Split(' ').Select(Escape).ToList())
            .GroupBy(words => words.Count, (_, alike) => Merge([.. alike]))
            .Take(MaxAlternatives);
        return string.Join('|', shapes.Select(shape => $"^{shape}$"));
    }

    private static string Merge(List<List<string>> texts) => string.Join(
        ' ', texts[0].Select((word, at) => texts.TrueForAll(other => other[at] == word) ? word : "[^ ]*"));

    private static string Escape(string word) => Number().Replace(Regex.Escape(word), "[0-9]+");

    [GeneratedRegex("[0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Number();
}
