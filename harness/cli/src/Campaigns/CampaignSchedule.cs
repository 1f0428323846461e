using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Campaigns;

/// <summary>Selects the runs of all shards together from the definitions of a campaign.</summary>
internal static class CampaignSchedule
{
    /// <summary>The part of a night that swarm plans get. Scenarios have the rest.</summary>
    private const double SwarmShare = 0.65;

    private static readonly TimeSpan LeastForSwarm = TimeSpan.FromSeconds(90);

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

        if (!subjects[0].Definition.OffersChoice)
            return ([.. required, .. others], [.. skipped]);

        var left = Remaining(budget, required, shards);
        var share = left * shards * (others.Count == 0 ? 1 : SwarmShare) / subjects.Count;
        var swarms = subjects.SelectMany(subject => subject.Definition.Swarms?.Choose(subject.Planner, share, left) ?? []).ToList();
        var chosen = NightChoice.Of(others, left - (TimeOf(swarms) / shards), shards);
        if (swarms.Count == 0 && chosen.IsEmpty)
        {
            var least = others.Count == 0 ? LeastForSwarm : NightChoice.LeastFor(others);
            throw new BadInputException($"--budget {left.TotalSeconds:0}s has no room for any run: give at least {least.TotalSeconds:0}s.");
        }

        return ([.. required, .. swarms, .. chosen], [.. skipped]);
    }

    private static TimeSpan TimeOf(List<CampaignRun> runs) => runs.Aggregate(TimeSpan.Zero, (sum, run) => sum + CampaignTimes.Usual(run.Plan));

    /// <summary>Reproducing known issues takes at most half of a budget.</summary>
    private static TimeSpan Remaining(TimeSpan budget, List<CampaignRun> required, int shards)
    {
        var taken = TimeOf(required) / shards;
        return taken < budget / 2 ? budget - taken : budget / 2;
    }
}
