using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>Selects a campaign's runs and divides them among shards.</summary>
internal static class CampaignSchedule
{
    /// <summary>The over-planning factor for swarm plans, so that a fast machine does not run out of them.</summary>
    private const double Surplus = 1.4;

    private static readonly TimeSpan MinSwarmBudget = TimeSpan.FromSeconds(90);

    /// <param name="budget">The time of each shard.</param>
    /// <exception cref="BadInputException">The budget is too short for any run.</exception>
    public static (ImmutableArray<CampaignRun> Runs, ImmutableArray<SkippedRun> Skipped) Plan(
        IReadOnlyList<(CampaignPlanner Planner, CampaignDefinition Definition)> subjects, TimeSpan budget, int shards)
    {
        var (required, others, skipped) = (new List<CampaignRun>(), new List<CampaignRun>(), new List<SkippedRun>());
        foreach (var (planner, definition) in subjects)
        {
            ImmutableArray<CampaignRun> planned =
                [.. definition.Parts.SelectMany(planner.Plan).OrderBy(run => run.IsSpare).DistinctBy(run => run.Id)];
            if (definition.AddsReproductions && (definition.Complete || definition.OffersChoice))
                planned = planned.AddRange(planner.PlanFixedBugs(planned, isNightly: definition.OffersChoice));
            if (definition.TestsFixedEncryption)
            {
                var due = planner.PlanFixedBugs(
                    planned.RemoveAll(run => run.IsSpare), isNightly: false, bug => bug.IsOfEncryption);
                planned = [.. due.UnionBy(planned, run => run.Id, StringComparer.Ordinal)];
            }

            var reproductions = definition.AddsReproductions ? planner.Reproductions(planned) : [];

            // A gate runs the supported part of a scenario. A nightly skips it, and needs no waiver.
            var unsupported = (
                from run in planned
                let reason = definition.OffersChoice ? planner.FindUnsupported(run) : null
                where reason is not null
                select new SkippedRun(run, reason)).DistinctBy(one => one.Run.Name).ToList();
            skipped.AddRange(unsupported);
            required.AddRange(reproductions.Where(IsSupported));
            others.AddRange(planned.Where(run => IsSupported(run) && !reproductions.Any(other => other.Name == run.Name)));
            skipped.AddRange(definition.Parts.SelectMany(planner.Skipped).DistinctBy(run => run.Run.Subject));

            bool IsSupported(CampaignRun run) => !unsupported.Exists(one => one.Run.Name == run.Name);
        }

        if (!subjects[0].Definition.OffersChoice)
            return ([.. required, .. others], [.. skipped]);

        others.AddRange(required);
        var share = budget * shards * (others.Count == 0 ? Surplus : 1) / subjects.Count;
        ImmutableArray<CampaignRun> runs =
        [
            .. subjects.SelectMany(subject => subject.Definition.Swarms?.Choose(subject.Planner, share, budget) ?? []),
            // A queue holds every run that would fit on a machine of its own.
            .. NightChoice.Of(others, budget, machines: others.Count),
        ];
        if (!runs.IsEmpty)
            return (runs, [.. skipped]);
        var least = others.Count == 0 ? MinSwarmBudget : NightChoice.LeastFor(others);
        throw new BadInputException(
            $"--budget {budget.TotalSeconds:0}s has no room for any run: give at least {least.TotalSeconds:0}s.");
    }

    /// <summary>
    /// Returns one shard's runs. If the campaign lists more runs than fit its budget, they are dealt round-robin, so
    /// every shard starts near the top of the list.
    /// </summary>
    public static ImmutableArray<CampaignRun> ShareOf(
        Shard shard, ImmutableArray<CampaignRun> runs, CampaignDefinition definition) =>
        definition.OffersChoice
            ? [.. runs.Where((_, index) => index % shard.Count == shard.Number - 1)]
            : shard.Of(runs);

    /// <summary>Returns one shard's runs. Shards that have confirmed different bugs leave none out.</summary>
    /// <param name="listed">See <see cref="CampaignOrder.ListedRuns"/>.</param>
    public static ImmutableArray<CampaignRun> ShareOf(
        Shard shard, ImmutableArray<CampaignRun> runs, ImmutableArray<CampaignRun> listed,
        CampaignDefinition definition)
    {
        var others = runs.ExceptBy(listed.Select(run => run.Id), run => run.Id, StringComparer.Ordinal);
        var own = ShareOf(shard, listed, definition).AddRange(ShareOf(shard, [.. others], definition));
        return [.. own.SelectMany(mine => runs.Where(run => run.Id == mine.Id).Take(1))];
    }
}
