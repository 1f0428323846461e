using System.Collections.Immutable;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports;

/// <summary>How the causes of a campaign differ from those of its baseline.</summary>
/// <param name="New">Not in the baseline.</param>
/// <param name="StillThere">In both.</param>
/// <param name="Gone">Only in the baseline, although a run that showed it there was repeated.</param>
/// <param name="NotRetested">Only in the baseline, and no run could have shown it.</param>
internal sealed record BaselineChange(
    ImmutableArray<CauseRecord> New,
    ImmutableArray<CauseRecord> StillThere,
    ImmutableArray<CauseRecord> Gone,
    ImmutableArray<CauseRecord> NotRetested)
{
    public string Counts =>
        $"{New.Length} new, {StillThere.Length} still there, {Gone.Length} gone, {NotRetested.Length} not tested";

    /// <summary>One report line per cause, prefixed with its status.</summary>
    public IEnumerable<string> Lines =>
        [.. Label("new", New), .. Label("still there", StillThere), .. Absent];

    /// <summary>The report lines for failure causes seen only in the baseline campaign.</summary>
    public IEnumerable<string> Absent => [.. Label("gone", Gone), .. Label("not tested", NotRetested)];

    /// <summary>Compares a campaign's causes with its baseline. Returns null if it has none.</summary>
    public static BaselineChange? Of(CampaignResult result)
    {
        if (result.Baseline is not { } baseline)
            return null;
        var now = CampaignCause.Of(result).Select(cause => cause.Record).ToList();
        var present = now.ToLookup(cause => baseline.Causes.Any(earlier => cause.IsRecurrenceOf(earlier, result.Campaign)));
        var absent = baseline.Causes.Where(earlier => !now.Exists(cause => cause.IsRecurrenceOf(earlier, result.Campaign)))
            .ToLookup(IsGone);
        return new BaselineChange([.. present[false]], [.. present[true]], [.. absent[true]], [.. absent[false]]);

        // A cause known only by its description may have been reworded, so require a run without any cause.
        bool IsGone(CauseRecord cause) => result.Outcomes.Any(outcome =>
            cause.ShownBy.Any(sighting => sighting.IsRepeatedBy(outcome))
            && (cause.Mechanism != CauseRecord.NoMechanism || outcome.Judgement!.Causes.IsEmpty));
    }

    private static IEnumerable<string> Label(string status, ImmutableArray<CauseRecord> causes) => causes.Select(cause =>
        ShortText.Of($"{status}: {cause.What}{(cause.Signatures.IsEmpty ? "" : $" ({string.Join(", ", cause.Signatures)})")}"));
}
