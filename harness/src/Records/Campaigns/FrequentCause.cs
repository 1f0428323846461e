using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Situations;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// A cause that keeps spoiling the generated plans of a night, and may hide other bugs. It follows from the finished
/// runs alone, so a resumed night finds the same, and shards need not agree.
/// </summary>
/// <param name="Name">Its signature.</param>
/// <param name="Suspects">The features that predict it best; empty if it shows whatever the plan has.</param>
internal sealed record FrequentCause(string Name, ImmutableSortedSet<string> Suspects)
{
    private const int LeastRuns = 3;

    /// <param name="outcomes">The finished runs.</param>
    /// <param name="queue">All runs of the night. What each of them has cannot be avoided.</param>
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

    /// <summary>A plan with only some of the suspects is welcome: its result tells which of them matter.</summary>
    public bool Threatens(Plan plan) => plan.Scenario is null && Suspects.IsSubsetOf(ListFeatures(plan));

    public string Describe() => Suspects.IsEmpty
        ? $"'{Name}' keeps showing in all kinds of random plans; scenarios get more of the time"
        : $"'{Name}' keeps showing; plans with {string.Join(" + ", Suspects)} go last";

    /// <summary>A known issue spoils a run only if it keeps the run from testing the rest.</summary>
    private static IEnumerable<string> ListCauses(CampaignOutcome outcome) =>
        from cause in outcome.Judgement!.Causes.Select(CauseIdentity.Of)
        where !cause.IsKnown || outcome.Outcome.IsPrevented
        select cause.Name;

    private static ImmutableHashSet<string> ListFeatures(Plan plan) => PlanFeatures.Of(plan)
        .Concat(plan.Steps.OfType<FaultBeginStep>().SelectMany(step => ListKinds(step.Fault)))
        .Append($"groups {(plan.Settings.GroupCount > 1 ? "several" : "1")}")
        .Append(plan.Settings.SnapshotCount < plan.Settings.Rate * plan.Settings.TimeLimit.TotalSeconds
            ? "log compaction"
            : "a long log")
        .ToImmutableHashSet(StringComparer.Ordinal);

    /// <summary>Different faults often trigger one bug through what they have in common.</summary>
    private static IEnumerable<string> ListKinds(Fault fault)
    {
        yield return $"{fault.Stream} faults";
        if (fault.ForcesSnapshot || fault.WipesNodes)
            yield return "snapshot installs";
        if (fault.TransfersLeadership)
            yield return "leadership transfers";
    }
}
