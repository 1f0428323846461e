using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Selects the runs of all shards together from the definitions of a campaign.</summary>
internal static class CampaignSchedule
{
    /// <param name="subjects">The definition for each subject, with the planner of that subject.</param>
    /// <param name="budget">The time of each shard.</param>
    /// <exception cref="BadInputException">The budget is too short for any run.</exception>
    public static (ImmutableArray<CampaignRun> Runs, ImmutableArray<SkippedRun> Skipped) Plan(
        IReadOnlyList<(CampaignPlanner Planner, CampaignDefinition Definition)> subjects, TimeSpan budget, int shards)
    {
        var (required, others, skipped) = (new List<CampaignRun>(), new List<CampaignRun>(), new List<SkippedRun>());
        foreach (var (planner, definition) in subjects)
        {
            ImmutableArray<CampaignRun> planned = [.. definition.Parts.SelectMany(planner.Plan).DistinctBy(run => run.Id)];
            var reproductions = definition.AddsReproductions ? planner.Reproductions(planned) : [];
            required.AddRange(reproductions);
            others.AddRange(planned.Where(run => !reproductions.Any(reproduction => reproduction.Name == run.Name)));
            skipped.AddRange(definition.Parts.SelectMany(planner.Skipped).DistinctBy(run => run.Run.Subject));
        }

        var chosen = subjects[0].Definition.OffersChoice ? Choose(others, Remaining(budget, required, shards), shards) : [.. others];
        return ([.. required, .. chosen], [.. skipped]);
    }

    /// <summary>Reproducing known issues takes at most half of a budget.</summary>
    private static TimeSpan Remaining(TimeSpan budget, List<CampaignRun> required, int shards)
    {
        var taken = required.Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan)) / shards;
        return taken < budget / 2 ? budget - taken : budget / 2;
    }

    private static ImmutableArray<CampaignRun> Choose(List<CampaignRun> runs, TimeSpan budget, int shards) =>
        NightChoice.Of(runs, budget, shards) is { IsEmpty: false } chosen
            ? chosen
            : throw new BadInputException(
                $"--budget {budget.TotalSeconds:0}s has no room for any run: give at least {NightChoice.LeastFor(runs).TotalSeconds:0}s.");
}
