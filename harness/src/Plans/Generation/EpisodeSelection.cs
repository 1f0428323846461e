using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>Chooses the episodes that fit into a time limit: every requested fault once, then what belongs behind each step of the rollout, then those that find most, then any.</summary>
internal sealed class EpisodeSelection(PlanSettings settings, ImmutableArray<Fault> faults, SeededRandom random)
{
    /// <summary>Quiet between two episodes, on average: long enough to serve, short enough to keep the pressure up.</summary>
    public static readonly TimeSpan MeanGap = TimeSpan.FromSeconds(0.8);

    /// <summary>How much a rollout step delays what follows it, on average.</summary>
    public static readonly TimeSpan MeanRolloutDelay = TimeSpan.FromSeconds(0.5);

    /// <summary>The part of the time limit that is planned for; the rest is for elections that take longer than usual.</summary>
    public const double PlannedShare = 0.92;

    /// <summary>The shortest that episodes are made to fit, as a share of their usual length.</summary>
    private const double LeastScale = 0.4;

    private readonly Chance _chance = new(settings.Nodes, random) { Groups = settings.GroupCount };

    /// <summary>What of a time limit there is for episodes.</summary>
    public static TimeSpan Budget(PlanSettings settings) =>
        (settings.TimeLimit * PlannedShare) - StepWriter.WarmUp - (MeanRolloutDelay * RolloutAction.InOrder.Length);

    /// <summary>In the order of their worth: a run that falls behind its times cuts off the last.</summary>
    public List<Episode> Select()
    {
        var budget = Budget(settings);
        if (faults.IsEmpty)
            return [];

        var selected = (settings.EveryPhase ? SelectForEveryPhase(budget) : null) ?? [.. faults.Select(PlanOnce)];
        if (Cost(selected) > budget)
            return Shorten(selected, budget) ?? ShortenOrRefuse([.. faults.Select(PlanAlone)], budget);
        random.Shuffle(selected);
        foreach (var together in faults.Select(fault => fault.PlanTogether(_chance, faults)).OfType<Episode>())
            AddIfItFits(selected, together, budget);

        // Workarounds make a plan overrun as it is, so its quiet times come out of the optional repeats.
        Fill(selected, settings.UsesWorkarounds ? budget - QuietTimes.Total(settings) : budget);
        return selected;
    }

    /// <summary>How long episodes take, each with the quiet before it.</summary>
    public static TimeSpan Cost(IEnumerable<Episode> episodes) => episodes.Aggregate(TimeSpan.Zero, (sum, episode) => sum + episode.Length + GapBefore(episode));

    /// <summary>The quiet before an episode, on average. What stands behind each step hurts followers only, and nobody must wait until the others serve again.</summary>
    public static TimeSpan GapBefore(Episode episode) => episode.Behind is null ? MeanGap : MeanGap / 2;

    /// <summary>Null if there is no time for more than every fault once.</summary>
    private List<Episode>? SelectForEveryPhase(TimeSpan budget)
    {
        var anywhere = faults.Where(fault => fault.PlanBehindStep(_chance) is null).Select(PlanOnce).ToList();
        var behind = BehindSteps.Plan(faults, _chance, budget - Cost(anywhere), settings);
        return behind.Count == 0 ? null : [.. anywhere, .. behind];
    }

    private Episode PlanOnce(Fault fault) => fault.PlanTogether(_chance, faults) ?? PlanAlone(fault);

    /// <summary>However much a plan avoids, its essential faults hit the leader.</summary>
    private Episode PlanAlone(Fault fault)
    {
        var episode = Draw(fault);
        return fault.IsEssential && !settings.Avoid.IsEmpty && episode.Parts is [var only]
            ? episode with { Parts = [only with { Fault = only.Fault with { Targets = [FaultTarget.Leader] } }] }
            : episode;
    }

    /// <summary>Draws again if a known issue avoids the variant that was drawn.</summary>
    private Episode Draw(Fault fault)
    {
        const int MaxDraws = 50;
        for (var draw = 1; ; draw++)
        {
            var episode = fault.PlanEpisode(_chance);
            if (draw == MaxDraws || PlanCoverage.FindAvoidance(settings, episode.Parts[0].Fault) is null)
                return episode;
        }
    }

    private static bool AddIfItFits(List<Episode> selected, Episode episode, TimeSpan budget)
    {
        if (Cost(selected.Append(episode)) > budget)
            return false;
        selected.Add(episode);
        return true;
    }

    /// <summary>Any faults, until one no longer fits.</summary>
    private void Fill(List<Episode> selected, TimeSpan budget)
    {
        const int MaxEpisodes = 2_000;
        while (selected.Count < MaxEpisodes && AddIfItFits(selected, Draw(random.Pick(faults)), budget))
        {
        }
    }

    /// <summary>The same episodes in less time; null if that would leave too little of them.</summary>
    private static List<Episode>? Shorten(List<Episode> episodes, TimeSpan budget)
    {
        var fixedPart = FixedPart(episodes);
        var scale = (budget - fixedPart) / (Cost(episodes) - fixedPart);
        return double.IsNaN(scale) || scale >= LeastScale ? episodes.ConvertAll(episode => episode.Scale(Math.Min(1, scale))) : null;
    }

    private List<Episode> ShortenOrRefuse(List<Episode> episodes, TimeSpan budget)
    {
        if (Shorten(episodes, budget) is { } shortened)
            return shortened;
        var fixedPart = FixedPart(episodes);
        var needed = settings.TimeLimit + (fixedPart + (Cost(episodes) - fixedPart) * LeastScale - budget) / PlannedShare;
        throw new PlanException(
            $"a time limit of {settings.TimeLimit.TotalSeconds:0} s is too short for {episodes.Count} kinds of faults: "
            + $"use --time-limit {Math.Ceiling(needed.TotalSeconds):0} or more, or fewer --faults.");
    }

    private static TimeSpan FixedPart(List<Episode> episodes) =>
        episodes.Aggregate(TimeSpan.Zero, (sum, episode) => sum + episode.Fixed + GapBefore(episode));
}
