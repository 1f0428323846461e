using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Something that a campaign did not test.</summary>
/// <param name="Item">What, and why.</param>
/// <param name="IsWaived">Whether the user allowed that, by its name or by accepting the known issue that avoids it.</param>
public sealed record CampaignGap(Untested Item, bool IsWaived)
{
    /// <summary>The gaps of a campaign with these outcomes, each name and reason once.</summary>
    public static ImmutableArray<CampaignGap> Of(Campaign campaign, IReadOnlyCollection<CampaignOutcome> outcomes)
    {
        var tested = outcomes.SelectMany(Tested).ToHashSet(StringComparer.Ordinal);
        if (outcomes.Any(HadQuietPeriod))
            tested.Add(QuietPeriodSkipped.Subject);
        var reported = outcomes.SelectMany(outcome => outcome.NotTested)
            .Where(item => item.Reason != UntestedReason.NotReached || !tested.Contains(item.Name));
        return
        [
            .. campaign.Skipped.Select(skipped => skipped.Reason).Concat(campaign.Unsupported).Concat(reported)
                .Where(item => item.Reason != UntestedReason.NotApplicable)
                .DistinctBy(item => (item.Name, item.Reason))
                .OrderBy(item => item.Reason).ThenBy(item => item.Name, StringComparer.Ordinal)
                .Select(item => new CampaignGap(item, campaign.Waivers.Cover(item.Name) || IsAccepted(item))),
        ];

        bool IsAccepted(Untested item) => campaign.AcceptsKnown && item.Reason == UntestedReason.Avoided;
    }

    private static bool HadQuietPeriod(CampaignOutcome outcome) =>
        outcome.Judgement?.Results.Sum(result => result.Looked.GetValueOrDefault(QuietPeriodSkipped.Name))
        < outcome.Run.Plan.Steps.Count(step => step is WaitStep { Quiet: true });

    /// <summary>The faults and workloads that a run planned and does not report as untested.</summary>
    private static IEnumerable<string> Tested(CampaignOutcome outcome)
    {
        if (outcome.Judgement is not { } judgement)
            return [];
        var plan = outcome.Run.Plan;
        return plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault.Name)
            .Concat(plan.Settings.Workload.Split(','))
            .Except(
                judgement.NotTested
                    .Where(item => item.Reason != UntestedReason.NotApplicable)
                    .Select(item => item.Name),
                StringComparer.Ordinal);
    }
}
