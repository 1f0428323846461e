using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>
/// A run's total number of violations with one signature, including unlisted ones and those of known issues.
/// </summary>
/// <param name="Signature">The signature of the findings themselves, before they were grouped.</param>
/// <param name="Keys">For values in cleartext, their keys with <c>#</c> for each number; otherwise null.</param>
internal sealed partial record FindingCount(
    [property: JsonPropertyName("shows")] string Signature, string Checker, string? Keys, long Count)
{
    [GeneratedRegex("[0-9]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Number { get; }

    /// <summary>
    /// Converts a key to a pattern shared by all keys of the same purpose, by replacing numbers with <c>#</c>.
    /// </summary>
    internal static string? Generalize(string? key) => key is null ? null : Number.Replace(KeyEndings.Remove(key), "#");
}
