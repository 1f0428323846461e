using System.Collections.Immutable;
using System.Text.Json;

namespace Elastickv.Jepsen.Checker.Verdicts;

/// <summary>Reads the parts of <c>verdict.json</c>; the overall verdict follows from the results and is not read.</summary>
internal static class VerdictParser
{
    public static RunVerdict Parse(JsonElement root) => new([.. root.GetProperty("results"u8).EnumerateArray().Select(ParseResult)])
    {
        Causes = root.TryGetProperty("causes"u8, out var causes) ? [.. causes.EnumerateArray().Select(CauseJson.Parse)] : [],
        AcceptsKnown = root.TryGetProperty("accepts-known"u8, out var accepts) ? accepts.GetBoolean() : null,
        Counts = JsonFields.Records<FindingCount>(root, "counts"),
        Workarounds = JsonFields.Records<WorkaroundCount>(root, "workarounds"),
        Remaining = root.TryGetProperty("remaining"u8, out var left) ? [.. left.EnumerateArray().Select(ParseResult)] : [],
        Issues = JsonFields.Records<IssueOutcome>(root, "issues"),
        Recoveries = JsonFields.Records<RecoveryTime>(root, "recoveries"),
        Requests = JsonFields.Records<RequestCount>(root, "requests"),
        Shares = JsonFields.Records<DecidedShare>(root, "shares"),
        PassedAsRare = root.TryGetProperty("seen-once"u8, out var rare)
            && rare.EnumerateArray().Any(once => once.GetProperty("accepted"u8).GetBoolean()),
        Situations = SituationJson.Parse(root),
    };

    private static CheckResult ParseResult(JsonElement result) => new(
        JsonFields.Text(result, "checker")!,
        VerdictName.Parse(JsonFields.Text(result, "verdict")!),
        [.. result.GetProperty("findings"u8).EnumerateArray().Select(FindingJson.Parse)],
        result.GetProperty("looked"u8)
            .EnumerateObject()
            .ToImmutableSortedDictionary(entry => entry.Name, entry => entry.Value.GetInt64(), StringComparer.Ordinal))
    {
        NotTested = UntestedJson.Parse(result),
    };
}
