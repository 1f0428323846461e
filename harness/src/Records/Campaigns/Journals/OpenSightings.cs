using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Journals;

/// <summary>
/// The candidate's crashes, exits and harm for which nothing accounts: no test has judged them, they are no confirmed
/// listed bug, and the base has not shown them.
/// </summary>
internal sealed record OpenSightings(ImmutableArray<JournalRecord.Sighting> All) : IStageResult
{
    /// <summary>Whether the candidate is compared with another build.</summary>
    public bool HasBase { get; init; }

    public Verdict Verdict => All.Select(Decide).Append(Verdict.Valid).Max();

    /// <summary>The worst of them as a clause; null for none.</summary>
    public string? Clause => All.IsEmpty
        ? null
        : Describe(All[0]) + (All.Length > 1 ? $", and {All.Length - 1} more that no test has judged" : "");

    public IEnumerable<ReportItem> Items => All.Select(one => ReportItem.Problem(Decide(one), Describe(one)) with
    {
        Urgency = default,
        Evidence = [.. one.Evidence.Select(frame => $"stack: {frame}")],
        Files = one.Folder,
        Next = new($"No test expected this. Fix it, or list it as a known issue{Sign(one)}.", null),
    });

    public static OpenSightings Find(IReadOnlyCollection<StoredJournal> journals)
    {
        var judged = journals.SelectMany(one => one.All<JournalRecord.TrialEnded>()).SelectMany(trial => trial.Judged)
            .ToHashSet(StringComparer.Ordinal);
        var crashes = journals.SelectMany(ListJudged).ToHashSet();
        var seen = journals.SelectMany(
            journal => journal.All<JournalRecord.Sighting>(),
            (journal, one) => (Sighting: one, IsJudged: !one.IsUnprovoked && (one.Kind == SightingKind.Crash
                ? crashes.Contains((NameTrial(journal, one.Trial, one.Folder), one.Key))
                : judged.Contains(one.Key)))).ToLookup(one => one.Sighting.IsBase);

        // A refusal that a step has demanded of the base does not excuse one that nothing has provoked.
        var excused = seen[true].Where(one => one.Sighting.Kind != SightingKind.Exit || !one.IsJudged)
            .Select(one => one.Sighting.Key)
            .Concat(journals.SelectMany(one => one.All<JournalRecord.Listed>(), (_, listed) => listed.Key));
        var open = seen[false].Where(one => !one.IsJudged).Select(one => one.Sighting)
            .OrderBy(one => (!one.IsProven, one.Kind));
        return new([.. open.ExceptBy(excused, one => one.Key, StringComparer.Ordinal)])
        {
            HasBase = journals.Any(
                one => one.Plan?.Base is not null || one.All<JournalRecord.NodeBegan>().Any(node => node.IsBase)),
        };
    }

    /// <summary>Leaves out what a test that ended early may well have expected.</summary>
    public OpenSightings WithoutExits() => this with { All = All.RemoveAll(one => one.Kind == SightingKind.Exit) };

    public StageReport Describe(CampaignResult result) =>
        new("sightings", [.. All.Select(one => new StageCheck(one.Key, Decide(one), Describe(one)))])
        {
            Clause = Clause,
            Harm = Clause,
            Problems = Items,
            Fields = [("open-sightings", All.IsEmpty ? null : All)],
        };

    private Verdict Decide(JournalRecord.Sighting one) => FindingVerdicts.OfDifference(
        one.IsProven ? Ruling.Once : Ruling.Undecided,
        one.Kind == SightingKind.Harm ? Severity.Grave : Severity.Outage,
        HasBase,
        isExcused: false);

    /// <summary>A repeat may judge what a cut test has left. Only a crash must be judged where it happened.</summary>
    private static IEnumerable<(string Trial, string Key)> ListJudged(StoredJournal journal) =>
        from end in journal.All<JournalRecord.TrialEnded>()
        join start in journal.All<JournalRecord.TrialBegan>() on end.Trial equals start.Trial
        from key in end.Judged
        select (NameTrial(journal, end.Trial, start.Folder), key);

    /// <summary>A later command may check a run.</summary>
    private static string NameTrial(StoredJournal journal, int number, string? folder) =>
        folder is null ? $"{journal.Head.Id} {number}" : RunLocator.Label(folder);

    private static string Sign(JournalRecord.Sighting one) =>
        one.Kind == SightingKind.Harm ? "" : $" with the signature \"{Signatures.Join(Cause.NodeDown, one.Key)}\"";

    private static string Describe(JournalRecord.Sighting one) => one.Kind switch
    {
        _ when one.IsProven => $"{ShortText.Of(one.Text)}, in {one.Place}",
        SightingKind.Harm => $"seen in {one.Place}, and never ruled on: {ShortText.Of(one.Text)}",
        SightingKind.Crash => $"a node crashed in {one.Place}: {ShortText.Of(one.Text)}",
        _ => $"a node exited in {one.Place}: {ShortText.Of(one.Text)}",
    };
}
