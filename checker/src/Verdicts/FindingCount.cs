using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>How many violations of one kind a run has, whether or not they are listed or excused.</summary>
/// <param name="Signature">The signature of the findings themselves, before they were grouped.</param>
/// <param name="Checker">Their checker.</param>
/// <param name="Keys">For values in cleartext, their keys with <c>#</c> for each number; otherwise null.</param>
/// <param name="Count">How many there are.</param>
public sealed partial record FindingCount(
    [property: JsonPropertyName("shows")] string Signature, string Checker, string? Keys, long Count)
{
    [GeneratedRegex("[0-9]+", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Number { get; }

    /// <summary>The same for all keys that one workload uses for one purpose.</summary>
    internal static string? Generalize(string? key) => key is null ? null : Number.Replace(KeyEndings.Remove(key), "#");
}
