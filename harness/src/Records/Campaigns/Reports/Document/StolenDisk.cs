using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Builds the report section on what a stolen disk reveals, whether through bugs or by design.</summary>
internal static class StolenDisk
{
    private static readonly ImmutableArray<string> Essential =
        ["store-encrypted", "log-encrypted", "no-other-copies", "keys-never-stored", "nonces-unique"];

    public static ReportSection Describe(CampaignResult result, ImmutableArray<PromiseRow> promises)
    {
        var rows = promises.ToDictionary(row => row.Promise.Id, StringComparer.Ordinal);
        var remedy = rows["rewrite-complete"] switch
        {
            { IsKept: true } => ", until they are rewritten and compacted away.",
            { Status: PromiseStatus.Unsupported } => ". This build cannot rewrite them.",
            _ => ". No rewrite was shown to remove them.",
        };
        var parts = string.Join(", ", ListKeyParts(result));
        return new ReportSection("disk", "What a stolen disk reveals",
        [
            DescribeNewValues(rows),
            new("Older values", $"Those written before encryption was fully on{remedy}"),
            new("Raft log", "With several Raft groups, every value that it still holds."),
            new("Key names", "All, with hash fields, set members, and each value's size and time.")
            {
                Notes = parts.Length == 0 ? [] : [$"Found on the disks: {parts}."],
            },
        ]);
    }

    private static ReportItem DescribeNewValues(Dictionary<string, PromiseRow> rows)
    {
        const string Label = "New values";
        if (rows["keys-never-stored"].IsBroken)
            return new(Label, "Possibly all: a bug writes encryption keys to a disk or log.", Tone.Bad);
        var broken = Essential.Select(id => rows[id]).Where(row => row.IsBroken).ToList();
        if (broken.Count == 0)
        {
            return Essential.All(id => rows[id].IsKept)
                ? new(Label, "None was readable after the rollout, with one Raft group.", Tone.Good)
                : new(Label, "Unknown: this campaign did not show that they are protected.", Tone.Warning);
        }

        var known = broken.SelectMany(row => row.Issues).Distinct(StringComparer.Ordinal).Count();
        string?[] bugs =
        [
            broken.Exists(row => row.Status == PromiseStatus.Broken) ? "a new bug" : null,
            known > 0 ? CampaignHeadline.Plural(known, "known bug") : null,
        ];
        return new(Label, $"Some can be exposed, through {string.Join(" and ", bugs.OfType<string>())}.", Tone.Bad);
    }

    private static IEnumerable<string> ListKeyParts(CampaignResult result) => (
        from check in result.Outcomes.SelectMany(run => run.Judgement?.Results ?? [])
        where check.Checker == ReadableKeysChecker.Title
        from counter in check.Looked.Keys
        where counter.EndsWith(ReadableKeysChecker.WrittenSuffix, StringComparison.Ordinal)
        let part = counter[..^ReadableKeysChecker.WrittenSuffix.Length]
        where ReadableKeysChecker.Columns.Any(
            place => check.Looked.GetValueOrDefault(CanaryScanChecker.FoundName(part, place)) > 0)
        select part).Distinct(StringComparer.Ordinal);
}
