using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Journals;

/// <summary>
/// The candidate's crashes, exits and harm for which nothing accounts: no test has judged them, they are no confirmed
/// listed bug, and the base has not shown them.
/// </summary>
internal sealed record OpenSightings(ImmutableArray<JournalRecord.Sighting> All) : IStageResult
{
    /// <summary>The worst of them as a clause; null for none.</summary>
    public string? Clause => All.IsEmpty
        ? null
        : Describe(All[0]) + (All.Length > 1 ? $", and {All.Length - 1} more that no test has judged" : "");

    public IEnumerable<ReportItem> Items => All.Select(one => ReportItem.Problem(Verdict.Unknown, Describe(one)) with
    {
        Urgency = default,
        Evidence = [.. one.Evidence.Select(frame => $"stack: {frame}")],
        Files = one.Folder,
        Next = new($"No test has judged this. Fix it, or list it as a known issue{Sign(one)}.", null),
    });

    public static OpenSightings Find(IReadOnlyCollection<StoredJournal> journals)
    {
        var records = journals.SelectMany(journal => journal.Records).ToList();
        var judged = records.OfType<JournalRecord.TrialEnded>().SelectMany(trial => trial.Judged)
            .ToHashSet(StringComparer.Ordinal);
        var seen = records.OfType<JournalRecord.Sighting>().ToLookup(one => one.IsBase);

        // A refusal that a step has demanded of the base does not excuse one that nothing has provoked.
        var excused = seen[true].Where(one => one.Kind != SightingKind.Exit || !IsJudged(one)).Select(one => one.Key)
            .Concat(records.OfType<JournalRecord.Listed>().Select(listed => listed.Key));
        var open = seen[false].Where(one => !IsJudged(one)).OrderBy(one => one.Kind);
        return new([.. open.ExceptBy(excused, one => one.Key, StringComparer.Ordinal)]);

        bool IsJudged(JournalRecord.Sighting one) => !one.IsUnprovoked && judged.Contains(one.Key);
    }

    public StageReport Describe(CampaignResult result) =>
        new("sightings", [.. All.Select(one => new StageCheck(one.Key, Verdict.Unknown, Describe(one)))])
        {
            Clause = Clause,
            Harm = Clause,
            Problems = Items,
            Fields = [("open-sightings", All.IsEmpty ? null : All)],
        };

    private static string Sign(JournalRecord.Sighting one) =>
        one.Kind == SightingKind.Harm ? "" : $" with the signature \"{Signatures.Join(Cause.NodeDown, one.Key)}\"";

    private static string Describe(JournalRecord.Sighting one) => one.Kind switch
    {
        SightingKind.Harm => $"seen in {one.Place}, and never ruled on: {ShortText.Of(one.Text)}",
        SightingKind.Crash => $"a node crashed in {one.Place}: {ShortText.Of(one.Text)}",
        _ => $"a node exited in {one.Place}: {ShortText.Of(one.Text)}",
    };
}
