using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Records.Archives;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>Schedules a campaign that has more runs than time, so that no kind of run is starved.</summary>
internal static class NightOrder
{
    /// <summary>The fraction of campaign time given to generated plans. Scenarios get the rest.</summary>
    private const double GeneratedShare = 0.65;

    /// <summary>
    /// A lower fraction of campaign time for generated plans. Applies until every scenario has run, because most probes
    /// exist only in scenarios. Also applies if all remaining plans risk a recurring failure.
    /// </summary>
    private const double ReducedShare = 0.25;

    /// <summary>
    /// High-contention runs take priority until they have used this fraction of the time, because they find bugs
    /// fastest.
    /// </summary>
    private const double DenseShare = 0.2;

    /// <summary>The number of attempts after which an untested feature stops being prioritized.</summary>
    private const int MaxTries = 4;

    /// <summary>
    /// Orders scenarios round-robin, least recently run first. Generated plans keep their relative order.
    /// </summary>
    public static ImmutableArray<CampaignRun> LongestWaitingFirst(
        IEnumerable<CampaignRun> runs, IEnumerable<RunOutline> earlier)
    {
        var starts = earlier.ToLookup(run => (run.Scenario, run.Driver), run => run.Started);
        return
        [
            .. from kind in runs.GroupBy(run => (run.Plan.Scenario?.Name, run.Driver))
               let last = starts[kind.Key].DefaultIfEmpty().Max()
               from turn in kind.Index()
               orderby turn.Index, last
               select turn.Item,
        ];
    }

    /// <summary>
    /// Moves runs with an untested fault, step or workload to the front. Scenarios move up only for features that were
    /// already attempted, or that no generated plan has.
    /// </summary>
    internal static IEnumerable<CampaignRun> UntestedFirst(
        List<CampaignRun> candidates, List<CampaignOutcome> outcomes, List<CampaignRun> running)
    {
        var tried = outcomes.SelectMany(outcome => Planned(outcome.Run)).ToList();
        var covered = tried
            .CountBy(name => name, StringComparer.Ordinal)
            .Where(tries => tries.Value >= MaxTries)
            .Select(tries => tries.Key)
            .Concat(outcomes.SelectMany(CampaignGap.Tested))
            .Concat(running.SelectMany(Planned))
            .ToHashSet(StringComparer.Ordinal);
        var generated = candidates.Where(IsGenerated).SelectMany(Planned).ToHashSet(StringComparer.Ordinal);
        generated.ExceptWith(tried);

        // Every other scenario is still the one that has waited longest, so short nights starve none.
        var scenarios = outcomes.Select(outcome => outcome.Run).Concat(running).Count(run => !IsGenerated(run));
        return candidates.OrderByDescending(run => Planned(run).Any(name =>
            !covered.Contains(name) && (IsGenerated(run) || (scenarios % 2 == 1 && !generated.Contains(name)))));

        static IEnumerable<string> Planned(CampaignRun run) => CampaignGap.Planned(run.Plan);
    }

    /// <summary>
    /// Chooses the next run: an open one, a new user scenario, else one from the category furthest below its time
    /// share. Returns null if there are no candidates.
    /// </summary>
    /// <param name="candidates">The runs that could begin now, in order.</param>
    /// <param name="spent">The seconds of every run that has begun.</param>
    /// <param name="frequent">Recurring causes. Plans likely to hit them go last.</param>
    internal static CampaignRun? Next(
        IEnumerable<CampaignRun> candidates,
        IEnumerable<(CampaignRun Run, double Seconds)> spent,
        List<FrequentCause> frequent)
    {
        var begun = spent.ToList();
        var dense = begun.Where(item => item.Run.Plan.Settings.Dense).ToList();
        var queue = candidates.OrderBy(CountThreats).ToList();
        if ((queue.Find(run => run.IsOpen)
            ?? queue.Find(run => run.IsFromFile && !begun.Exists(item => item.Run.Name == run.Name))) is { } own)
            return own;
        if (dense.Sum(item => item.Seconds) <= DenseShare * begun.Sum(item => item.Seconds)
            && queue.Where(run => run.Plan.Settings.Dense)
                .MinBy(run => dense.Count(item => item.Run.Name == run.Name)) is { } due)
        {
            return due;
        }

        var seconds = begun.ToLookup(item => IsGenerated(item.Run), item => item.Seconds);
        var heads = queue.DistinctBy(IsGenerated).ToList();
        var waiting = queue.Where(run => !IsGenerated(run))
            .ExceptBy(begun.Select(item => item.Run.Name), run => run.Name, StringComparer.Ordinal);
        var share = waiting.Any() || heads.Exists(run => CountThreats(run) > 0) ? ReducedShare : GeneratedShare;
        return heads.MinBy(run => seconds[IsGenerated(run)].Sum() / (IsGenerated(run) ? share : 1 - share));

        int CountThreats(CampaignRun run) => frequent.Count(cause => cause.IsLikelyIn(run.Plan));
    }

    private static bool IsGenerated(CampaignRun run) => run.Plan.Scenario is null;
}
