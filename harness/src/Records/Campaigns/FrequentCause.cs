using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// A failure cause that recurs in a nightly campaign's generated plans and may mask other bugs. It is derived only from
/// finished runs, so resuming or sharding needs no extra state.
/// </summary>
/// <param name="Name">Its <see cref="CauseIdentity.Key"/>.</param>
/// <param name="Suspects">The plan features that best predict it; empty if it occurs regardless.</param>
internal sealed record FrequentCause(string Name, ImmutableSortedSet<string> Suspects)
{
    private const int LeastRuns = 3;

    /// <param name="outcomes">The finished runs.</param>
    /// <param name="queue">All planned runs. Features common to all of them are not suspects.</param>
    public static List<FrequentCause> FindAll(IEnumerable<CampaignOutcome> outcomes, IEnumerable<CampaignRun> queue)
    {
        var runs = (
            from outcome in outcomes
            where outcome is { Judgement: not null, Run.Plan.Scenario: null }
            group outcome by outcome.Run.Id into attempts
            select (Features: ListFeatures(attempts.First().Run.Plan), Causes: attempts.SelectMany(ListCauses)))
            .ToList();
        var plans = queue.Where(run => run.Plan.Scenario is null).Select(run => ListFeatures(run.Plan));
        return
        [
            .. from run in runs
               from cause in run.Causes.Distinct(StringComparer.Ordinal)
               group run.Features by cause into spoilt
               where spoilt.Count() >= LeastRuns
               let rarest = spoilt.Aggregate((common, next) => common.Intersect(next))
                   .Where(feature => !plans.All(plan => plan.Contains(feature)))
                   .GroupBy(feature => runs.Count(other => other.Features.Contains(feature)))
                   .MinBy(features => features.Key)

               // If most such plans pass, they are still worth their time.
               where spoilt.Count() * 2 >= (rarest?.Key ?? runs.Count)
               select new FrequentCause(spoilt.Key, rarest?.ToImmutableSortedSet(StringComparer.Ordinal) ?? []),
        ];
    }

    /// <summary>
    /// Checks whether a generated plan has every feature suspected of triggering this failure. Plans with only some of
    /// the features help to narrow the suspects.
    /// </summary>
    public bool IsLikelyIn(Plan plan) => plan.Scenario is null && Suspects.IsSubsetOf(ListFeatures(plan));

    public string Describe() => Suspects.IsEmpty
        ? $"'{Name}' keeps showing in all kinds of random plans; scenarios get more of the time"
        : $"'{Name}' keeps showing; plans with {string.Join(" + ", Suspects)} go last";

    /// <summary>Lists a run's causes, including known issues only if they prevented further testing.</summary>
    private static IEnumerable<string> ListCauses(CampaignOutcome outcome) =>
        from cause in outcome.Judgement!.Causes.Select(CauseIdentity.Of)
        where !cause.IsKnown || outcome.Outcome.IsPrevented
        select cause.Key;

    private static ImmutableHashSet<string> ListFeatures(Plan plan) => PlanFeatures.Of(plan)
        .Concat(plan.Steps.OfType<FaultBeginStep>().SelectMany(step => ListKinds(step.Fault)))
        .Append($"groups {(plan.Settings.GroupCount > 1 ? "several" : "1")}")
        .Append(plan.Settings.SnapshotCount < plan.Settings.Rate * plan.Settings.TimeLimit.TotalSeconds
            ? "log compaction"
            : "a long log")
        .ToImmutableHashSet(StringComparer.Ordinal);

    /// <summary>
    /// Lists a fault's broader categories, since different faults often trigger one bug through a shared effect.
    /// </summary>
    private static IEnumerable<string> ListKinds(Fault fault)
    {
        yield return $"{fault.Stream} faults";
        if (fault.ForcesSnapshot || fault.WipesNodes)
            yield return "snapshot installs";
        if (fault.TransfersLeadership)
            yield return "leadership transfers";
    }
}
