using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>A failure cause, aggregated over the campaign runs in which it occurred.</summary>
/// <param name="Cause">The cause as reported by the representative run.</param>
/// <param name="Quickest">The representative run: the shortest of those with the worst comparison result.</param>
/// <param name="Runs">How many runs show it.</param>
/// <param name="Record">What is compared with a baseline.</param>
/// <param name="Status">"new" or "still there"; null without a baseline.</param>
internal sealed record CampaignCause(Cause Cause, CampaignOutcome Quickest, int Runs, CauseRecord Record, string? Status)
{
    private const string New = "new";

    /// <summary>
    /// Groups and sorts a campaign's causes: regressions first, then those without a known issue, then those new since
    /// the baseline, then by severity.
    /// </summary>
    public static ImmutableArray<CampaignCause> Of(CampaignResult result) => result.Derive(() => Sort(result));

    /// <summary>The worst result of comparing the cause against a base build; null if not compared.</summary>
    public ComparedCause? Compared { get; init; }

    /// <summary>What a new cause turned out to be; null without a last good build.</summary>
    public SortedCause? Sorted { get; init; }

    /// <summary>The request file that shows the cause, and the command that sends it; null for none.</summary>
    public (string Path, string Command)? Requests { get; init; }

    /// <summary>Whether a known issue covers the cause, and any comparison with a base build passed.</summary>
    public bool IsKnown => CauseIdentity.IsCovered(Cause) && Compared is null or { Verdict: Verdict.Valid };

    /// <summary>Whether the cause passes although it is not listed, because it is rare or old.</summary>
    public bool IsWarning => Sorted?.Verdict == Verdict.Valid
        || (!CauseIdentity.IsCovered(Cause) && Quickest.Judgement!.PassedAsRare);

    /// <summary>A one-line description with the status, run count and known issue.</summary>
    public string Title => (Status is null ? "" : $"[{Status}] ")
        + (Compared is null ? "" : $"[{Compared.FormatStatus()}] ")
        + (Sorted is null ? "" : $"[{ShortText.Of(Sorted.Label)}] ")
        + ShortText.Of(Cause.What)
        + (Runs == 1 ? "" : $", in {Runs} runs")
        + (Cause.Known is { } issue ? $"; known issue {ShortText.Of(issue)}" : "")
        + (Cause.NotAccepted.IsEmpty ? "" : $"; not accepted: {ShortText.Of(string.Join(", ", Cause.NotAccepted))}");

    /// <summary>The cause's first evidence, prefixed with the preceding event.</summary>
    public string Evidence => (Cause.After is { } after ? $"after {ShortText.Of(after)}: " : "")
        + ShortText.OfProof(Cause.Proof ?? Cause.First.Message);

    private static ImmutableArray<CampaignCause> Sort(CampaignResult result) =>
    [
        .. from found in HarmOrder.SortCauses(ListByFrequency(result), one => one.Cause, result.Campaign.KnownIssues)
           orderby found.Compared?.Status ?? CauseStatus.Shared, CauseIdentity.IsCovered(found.Cause),
               found.Sorted?.Class, found.Status != New
           select found,
    ];

    private static IEnumerable<CampaignCause> ListByFrequency(CampaignResult result) =>
        from outcome in result.Outcomes
        where outcome.Judgement?.Verdict == Verdict.Invalid
        from cause in outcome.Judgement!.Causes
        let beyond = string.Join(',', cause.NotAccepted.Order(StringComparer.Ordinal))
        let once = cause.Known is null && outcome.Judgement!.PassedAsRare ? outcome.Entry : null
        group (Cause: cause, Outcome: outcome) by (Identify(cause), cause.Known, beyond, once) into shown
        let found = Create([.. shown], result)
        orderby found.Runs descending
        select found;

    /// <summary>
    /// Finds a cause's entry in the run's build comparison. Falls back to an entry that names no known issue or
    /// step, since older releases recorded none.
    /// </summary>
    private static ComparedCause? FindComparison(Cause cause, CampaignOutcome outcome)
    {
        var alike = outcome.Comparison?.Causes.RemoveAll(compared => compared.Signature != cause.Signature) ?? [];
        var known = CauseIdentity.IsCovered(cause) ? cause.Known : null;
        var step = known is null ? CauseIdentity.Of(cause).Step : null;
        return alike.FirstOrDefault(one => (one.Known, one.Step) == (known, step))
            ?? alike.FirstOrDefault(one => one is { Known: null, Step: null });
    }

    private static string Identify(Cause cause) =>
        cause.Mechanism == CauseRecord.NoMechanism ? cause.What : CauseIdentity.Of(cause).Key;

    private static CampaignCause Create(List<(Cause Cause, CampaignOutcome Outcome)> shown, CampaignResult result)
    {
        var (cause, quickest) = shown.MinBy(entry =>
            (FindComparison(entry.Cause, entry.Outcome)?.Status ?? CauseStatus.Shared, entry.Outcome.Entry.Seconds));
        var outcomes = shown.Select(entry => entry.Outcome).DistinctBy(outcome => outcome.Run.Id, StringComparer.Ordinal).ToList();
        var record = new CauseRecord(cause.What, cause.Mechanism)
        {
            Signatures = [.. shown.Select(entry => entry.Cause.Signature).OfType<string>().Distinct(StringComparer.Ordinal)],
            ShownBy = [.. outcomes.Select(CauseSighting.Of)],
            Step = CauseIdentity.Of(cause).Step,
            Known = cause.Known,
            NotAccepted = cause.NotAccepted,
        };
        var status = result.Baseline is not { } baseline ? null
            : baseline.Causes.Any(earlier => record.IsRecurrenceOf(earlier, result.Campaign)) ? "still there" : New;
        return new CampaignCause(cause, quickest, outcomes.Count, record, status)
        {
            Compared = FindComparison(cause, quickest),
            Sorted = CauseSorting.IsNew(cause) ? result.SortedCauses?[CauseSorting.Name(cause)] : null,
            Requests = CauseSorting.IsNew(cause) ? result.Find<RequestFilesResult>()?.Find(cause, result) : null,
        };
    }
}
