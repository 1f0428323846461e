using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Keeps a campaign from passing while a declared feature has not worked once. No waiver and no known issue lifts this.
/// </summary>
internal static class UntestedFeatures
{
    private const string Prefix = "feature:";

    /// <summary>Returns the item for <see cref="Campaign.Unsupported"/> that records this in advance.</summary>
    public static Untested Create(Feature feature, string why) =>
        new(UntestedReason.NotReached, Prefix + feature.Name, why);

    public static bool Includes(Untested item) => item.Name.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>Says for each such feature why it was not tested.</summary>
    public static List<string> List(CampaignResult result)
    {
        var tested = result.Final.SelectMany(CampaignGap.Tested).ToHashSet(StringComparer.Ordinal);
        var failed =
            from run in result.Campaign.FillsBudget ? result.Final.Select(outcome => outcome.Run) : result.Campaign.Runs
            from feature in run.Plan.Settings.Tuning.Features.Declared.Select(one => one.Feature)
            let steps = ListSteps(feature)
            where CampaignGap.Planned(run.Plan).Any(steps.Contains) && !tested.Overlaps(steps)
            select Create(feature, $"finish {run.Id}, and read the attempts under Events in its report");
        var all = result.Campaign.Unsupported.Where(Includes).Concat(failed).DistinctBy(item => item.Name);
        return [.. all.Select(item => $"{item.Name[Prefix.Length..]} never succeeded: {item.Why}")];
    }

    /// <summary>Lists the rollout steps that make a feature's call.</summary>
    private static ImmutableArray<string> ListSteps(Feature feature) =>
        RolloutAction.Afterwards.RemoveAll(action => RolloutAction.OptionalCall(action) != feature.Call);
}
