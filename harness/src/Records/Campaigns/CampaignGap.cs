using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.Outcomes;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>A feature, fault or check that a campaign did not test.</summary>
/// <param name="IsWaived">Whether the user waived it by name or by accepting the known issue that excludes it.</param>
internal sealed record CampaignGap(Untested Item, bool IsWaived)
{
    /// <summary>Computes a campaign's coverage gaps, distinct by name and reason.</summary>
    public static ImmutableArray<CampaignGap> Of(Campaign campaign, IReadOnlyCollection<CampaignOutcome> outcomes)
    {
        var tested = outcomes.SelectMany(Tested).ToHashSet(StringComparer.Ordinal);

        // How many pairs a dense run gets through depends on the machine. The report gives the number.
        tested.UnionWith(outcomes.SelectMany(outcome => PairCounts.Read(outcome.Judgement))
            .Where(counts => counts.Met > 0)
            .Select(counts => PairCounts.Pairs(counts.Workload)));
        if (outcomes.Any(HadQuietPeriod))
            tested.Add(QuietPeriodSkipped.Subject);
        var reported = outcomes.SelectMany(outcome => outcome.NotTested
            .Where(item => !IsCovered(item, outcome.Run.Plan, tested) && !IsReachedByRepeat(item, outcome.Run))
            .Select(item => item.Reason == UntestedReason.NotReached && outcome.Outcome.IsPrevented
                ? item with { Reason = UntestedReason.Avoided, Why = $"a known issue ended {outcome.Run.Name} early" }
                : item));
        return
        [
            .. FindLostScenarios(outcomes),
            .. campaign.Skipped.Select(skipped => skipped.Reason).Concat(campaign.Unsupported).Concat(reported)
                .Concat(FindPrevented(outcomes))
                .Where(item => item.Reason != UntestedReason.NotApplicable && !UntestedFeatures.Includes(item))
                .Where(item => !outcomes.Any(outcome => NewFeatures.IsTested(item, outcome)))
                .DistinctBy(item => (item.Name, item.Reason))
                .OrderBy(item => item.Reason).ThenBy(item => item.Name, StringComparer.Ordinal)
                .Select(item => new CampaignGap(item, campaign.Waivers.Cover(item.Name) || IsAccepted(item))),
        ];

        bool IsAccepted(Untested item) => item.Reason == UntestedReason.LeftOut
            || (campaign.AcceptsKnown && item.Reason is UntestedReason.Avoided or UntestedReason.Quarantined);

        bool IsReachedByRepeat(Untested item, CampaignRun run) => item.Reason == UntestedReason.NotReached
            && outcomes.Any(other => other.Run.Id == run.Id
                && other.Outcome is { Verdict: Verdict.Valid, IsPrevented: false }
                    or { Reason: OutcomeReason.NotTested }
                && other.NotTested.All(missed => missed.Name != item.Name));
    }

    /// <summary>
    /// Lists the checks that known bugs prevented in all single-group runs or in all multi-group runs.
    /// </summary>
    private static IEnumerable<Untested> FindPrevented(IEnumerable<CampaignOutcome> outcomes) =>
        from outcome in outcomes
        where outcome.Outcome.IsCutShort
        from name in outcome.Outcome.Undecided.SelectMany(outcome.Elsewhere.FindMissing)
        select new Untested(
            UntestedReason.Avoided, name, $"a known issue prevented it in {outcome.Run.Name}, with {outcome.Cluster}");

    /// <summary>
    /// Returns a waived coverage gap for each scenario that skipped faults to avoid known issues. Only runs whose
    /// skipped faults were waived are considered.
    /// </summary>
    private static IEnumerable<CampaignGap> FindLostScenarios(IEnumerable<CampaignOutcome> outcomes) =>
        from outcome in outcomes
        where outcome.Outcome.Reason is OutcomeReason.NotTested or OutcomeReason.DecidedElsewhere
        from finding in outcome.Judgement!.Results.SelectMany(result => result.Findings)
        where finding.Kind == CoverageKinds.FaultAvoided
        group finding.Subject by outcome.Run.Name into lost
        let faults = string.Join(", ", lost.Distinct(StringComparer.Ordinal))
        let why = $"known issues removed faults of this scenario: {faults}"
        select new CampaignGap(new Untested(UntestedReason.Avoided, lost.Key, why), IsWaived: true);

    /// <summary>
    /// Checks whether an item that one run left untested is covered by another run or irrelevant to the campaign.
    /// </summary>
    private static bool IsCovered(Untested item, Plan plan, HashSet<string> tested) => item switch
    {
        // A generated plan is not about its waits; the faults and steps that it misses are listed by themselves.
        { Reason: UntestedReason.NotReached, Name: WaitExpired.Subject } => !plan.Policy.RequiresEveryStep,
        { Reason: UntestedReason.NotReached } => tested.Contains(item.Name),

        // No node has the raft envelope with several groups. A waiver would also hide its absence with one.
        {
            Reason: UntestedReason.Unsupported,
            Name: RolloutAction.EnableRaftEnvelope or EnvelopeChecker.RaftEnvelopeSubject,
        } =>
            plan.Settings.GroupCount > 1 && tested.Contains(RolloutAction.EnableRaftEnvelope),
        _ => false,
    };

    private static bool HadQuietPeriod(CampaignOutcome outcome) =>
        outcome.Judgement?.Results.Sum(result => result.Looked.GetValueOrDefault(QuietPeriodSkipped.Name))
        < outcome.Run.Plan.Steps.Count(step => step is WaitStep { Quiet: true });

    /// <summary>The faults, rollout steps and workloads of a plan.</summary>
    internal static IEnumerable<string> Planned(Plan plan) => PlanBuilder.ListFaults(plan.Steps)
        .Union(plan.Steps.OfType<RolloutStep>().Select(step => step.Action), StringComparer.Ordinal)
        .Union(plan.Settings.Workload.Split(','), StringComparer.Ordinal);

    /// <summary>Returns the planned faults, rollout steps and workloads that a run tested at least once.</summary>
    internal static IEnumerable<string> Tested(CampaignOutcome outcome)
    {
        if (outcome.Judgement is not { } judgement)
            return [];
        var plan = outcome.Run.Plan;
        var missed = judgement.NotTested.Where(item => item.Reason switch
        {
            UntestedReason.NotApplicable => false,
            UntestedReason.NotReached => !IsPartlyReached(item),
            UntestedReason.Avoided => !IsPartlyAvoided(item.Name),
            _ => true,
        });
        return Planned(plan).Except(missed.Select(item => item.Name), StringComparer.Ordinal);

        bool IsPartlyReached(Untested item) => judgement.Results.Any(result =>
            result.NotTested.Contains(item) && result.Looked.ContainsKey(CoverageChecker.ReachedCount(item.Name)));

        bool IsPartlyAvoided(string fault) =>
            judgement.Results.Sum(result => result.Looked.GetValueOrDefault(CoverageChecker.AvoidedCount(fault)))
            < plan.Steps.OfType<FaultBeginStep>().Count(step => step.Fault.Name == fault);
    }
}
