using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Chooses the fault episodes that fit the time limit: each requested fault once, then those that follow rollout steps,
/// then combinations, then random repeats.
/// </summary>
internal sealed class EpisodeSelection(PlanSettings settings, ImmutableArray<Fault> faults, SeededRandom random)
{
    /// <summary>The mean fault-free gap between episodes, just long enough for the cluster to serve requests.</summary>
    public static readonly TimeSpan MeanGap = TimeSpan.FromSeconds(0.8);

    /// <summary>How much a rollout step delays what follows it, on average.</summary>
    public static readonly TimeSpan MeanRolloutDelay = TimeSpan.FromSeconds(0.5);

    /// <summary>The part of the time limit that is planned for; the rest is for elections that take longer than usual.</summary>
    public const double PlannedShare = 0.92;

    /// <summary>The smallest factor by which episodes may be scaled to fit the time limit.</summary>
    private const double MinScale = 0.4;

    private readonly Chance _chance = new(settings.Nodes, random) { Groups = settings.GroupCount };

    /// <summary>Returns the part of the time limit that is available for episodes.</summary>
    public static TimeSpan Budget(PlanSettings settings) =>
        (settings.TimeLimit * PlannedShare) - StepWriter.WarmUp - (MeanRolloutDelay * RolloutAction.InOrder.Length);

    /// <summary>
    /// Chooses a plan's fault episodes. Required episodes come first, because a run that falls behind schedule skips
    /// the final ones.
    /// </summary>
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

    /// <summary>Returns the total duration of the episodes, including the gap before each.</summary>
    public static TimeSpan Cost(IEnumerable<Episode> episodes) => episodes.Aggregate(TimeSpan.Zero, (sum, episode) => sum + episode.Length + GapBefore(episode));

    /// <summary>
    /// Returns the mean pause before a fault episode. Episodes that follow a rollout step get half, since they affect
    /// only followers.
    /// </summary>
    public static TimeSpan GapBefore(Episode episode) => episode.Behind is null ? MeanGap : MeanGap / 2;

    /// <summary>
    /// Selects each fault once, plus the episodes that follow rollout steps. Returns null if none of the latter fit.
    /// </summary>
    private List<Episode>? SelectForEveryPhase(TimeSpan budget)
    {
        var anywhere = faults.Where(fault => fault.PlanBehindStep(_chance) is null).Select(PlanOnce).ToList();
        var behind = AfterStepEpisodes.Plan(faults, _chance, budget - Cost(anywhere), settings);
        return behind.Count == 0 ? null : [.. anywhere, .. behind];
    }

    private Episode PlanOnce(Fault fault) => fault.PlanTogether(_chance, faults) ?? PlanAlone(fault);

    /// <summary>
    /// Plans one fault's episode. If the plan avoids known issues, an essential fault always targets the leader.
    /// </summary>
    private Episode PlanAlone(Fault fault)
    {
        var episode = Draw(fault);
        return fault.IsEssential && !settings.Avoid.IsEmpty && episode.Parts is [var only]
            ? episode with { Parts = [only with { Fault = only.Fault with { Targets = [FaultTarget.Leader] } }] }
            : episode;
    }

    /// <summary>Generates a random episode, retrying if a known issue excludes the chosen variant.</summary>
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

    /// <summary>Adds random episodes until one no longer fits.</summary>
    private void Fill(List<Episode> selected, TimeSpan budget)
    {
        const int MaxEpisodes = 2_000;
        while (selected.Count < MaxEpisodes && AddIfItFits(selected, Draw(random.Pick(faults)), budget))
        {
        }
    }

    /// <summary>
    /// Scales episodes down to the budget. Returns null if that needs a factor below <c>MinScale</c>.
    /// </summary>
    private static List<Episode>? Shorten(List<Episode> episodes, TimeSpan budget)
    {
        var fixedPart = FixedPart(episodes);
        var scale = (budget - fixedPart) / (Cost(episodes) - fixedPart);
        return double.IsNaN(scale) || scale >= MinScale ? episodes.ConvertAll(episode => episode.Scale(Math.Min(1, scale))) : null;
    }

    private List<Episode> ShortenOrRefuse(List<Episode> episodes, TimeSpan budget)
    {
        if (Shorten(episodes, budget) is { } shortened)
            return shortened;
        var fixedPart = FixedPart(episodes);
        var needed = settings.TimeLimit + (fixedPart + (Cost(episodes) - fixedPart) * MinScale - budget) / PlannedShare;
        throw new PlanException(
            $"a time limit of {settings.TimeLimit.TotalSeconds:0} s is too short for {episodes.Count} kinds of faults: "
            + $"use --time-limit {Math.Ceiling(needed.TotalSeconds):0} or more, or fewer --faults.");
    }

    private static TimeSpan FixedPart(List<Episode> episodes) =>
        episodes.Aggregate(TimeSpan.Zero, (sum, episode) => sum + episode.Fixed + GapBefore(episode));
}
