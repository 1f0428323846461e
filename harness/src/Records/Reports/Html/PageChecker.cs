using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A checker's result as serialized for the HTML report.</summary>
/// <param name="Found">How many findings there were, also if not all are shown.</param>
/// <param name="Looked">The checker's counters.</param>
/// <param name="Why">Its explanation of one of the findings, if it has one.</param>
internal sealed record PageChecker(string Name, string Verdict, int Found, ImmutableSortedDictionary<string, long> Looked, string? Why)
{
    public static PageChecker Of(CheckResult result) =>
        new(result.Checker, VerdictName.Of(result.Verdict), result.Findings.Length, result.Looked, result.Explanation?.Text);
}
