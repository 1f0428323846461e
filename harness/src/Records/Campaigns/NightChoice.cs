using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Selects the nightly runs that fit the time budget. If only some of a seed's runs fit, they are picked
/// pseudo-randomly, so that every kind of run gets its turn.
/// </summary>
internal static class NightChoice
{
    /// <summary>The fraction of the budget to allocate, leaving slack for overruns.</summary>
    private const double Share = 0.9;

    /// <param name="runs">The candidates. Each seed forms a round, and lower seeds come first.</param>
    /// <param name="budget">The time available per machine.</param>
    /// <returns>A deterministic selection, identical on every machine.</returns>
    public static ImmutableArray<CampaignRun> Of(IEnumerable<CampaignRun> runs, TimeSpan budget, int machines)
    {
        var chosen = ImmutableArray.CreateBuilder<CampaignRun>();
        var left = budget * Share * machines;
        foreach (var run in runs.GroupBy(run => run.Plan.Seed).OrderBy(round => round.Key).SelectMany(Shuffled))
        {
            var time = CampaignTimes.Usual(run.Plan);
            if (time > left || time > budget * Share)
                continue;
            chosen.Add(run);
            left -= time;
        }

        return chosen.ToImmutable();
    }

    /// <summary>The smallest budget that has room for one of these runs.</summary>
    public static TimeSpan LeastFor(IEnumerable<CampaignRun> runs) => TimeSpan.FromSeconds(Math.Ceiling(runs.Min(run => CampaignTimes.Usual(run.Plan)).TotalSeconds / Share));

    private static List<CampaignRun> Shuffled(IGrouping<ulong, CampaignRun> round)
    {
        var runs = round.OrderBy(run => run.Id, StringComparer.Ordinal).ToList();
        new SeededRandom(round.Key).Shuffle(runs);
        return runs;
    }
}
