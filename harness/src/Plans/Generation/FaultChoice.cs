using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Chooses, where the user leaves that open, as many kinds of faults as a time limit has room for: those that belong behind each step of the rollout, those that no run should miss, and
/// each seed others besides, so that a few seeds have them all.
/// </summary>
public static class FaultChoice
{
    /// <summary>What is kept free for repetitions and for episodes that are drawn longer than here.</summary>
    private const double Share = 0.8;

    /// <summary>What of the time there may be, at most, for what happens behind each step.</summary>
    private const double BehindShare = 0.5;

    /// <summary>So many kinds have their turn with each seed, and the next ones with the next.</summary>
    private const int Turn = 4;

    /// <param name="seed">The seed of the plan.</param>
    /// <param name="settings">The run, with every kind that may be chosen.</param>
    /// <param name="faults">Every fault that there is.</param>
    /// <exception cref="PlanException">A setting is out of its range.</exception>
    /// <returns>The same with the names that were chosen, in the order in which they were given, and with what belongs behind each step of the rollout.</returns>
    public static PlanSettings Choose(ulong seed, PlanSettings settings, ImmutableArray<Fault> faults)
    {
        PlanLimits.Check(settings);
        var moments = new AllowedMoments(settings);
        settings = settings with
        {
            Faults = [.. settings.Faults.Where(name => settings.NamedFaults.Contains(name)
                || (moments.Allows(faults.Named(name)) && faults.Named(name).IsUsualWith(settings)))],
        };
        if (settings.Faults.IsEmpty)
            return settings with { EveryPhase = true };
        var random = new SeededRandom(~seed);
        var chance = new Chance(settings.Nodes, random.Fork()) { Groups = settings.GroupCount };
        var waiting = settings.Faults.ToArray();
        random.Shuffle(waiting);
        var wanted = waiting.Select(name => faults.Named(name)).ToImmutableArray();
        var together = Together(wanted, new Chance(settings.Nodes, random.Fork()));
        var budget = EpisodeSelection.Budget(settings);
        var behind = BehindSteps.Plan(wanted, chance, budget * BehindShare, settings);
        var chosen = behind.SelectMany(episode => episode.Parts).Select(part => part.Fault.Name).ToHashSet(StringComparer.Ordinal);
        var left = (budget - EpisodeSelection.Cost(behind)) * Share;
        // The faults that no run should miss may also use the time that is kept free.
        var reserve = left * (1 - Share) / Share;
        var turn = Enumerable.Range(0, Turn).Select(next => settings.Faults[(int)(((seed * Turn) + (ulong)next) % (ulong)settings.Faults.Length)]).ToHashSet(StringComparer.Ordinal);
        var isMarked = wanted.Any(fault => turn.Contains(fault.Name) && MarksWholeRun(fault));
        foreach (var fault in wanted.Where(fault => !chosen.Contains(fault.Name)).OrderBy(Place).ToList())
        {
            var cost = fault.PlanEpisode(chance).Length + EpisodeSelection.MeanGap;
            if (left + (Place(fault) == 0 ? reserve : TimeSpan.Zero) < cost && chosen.Count > 0 && !IsRequired(fault))
                continue;
            left -= cost;
            chosen.Add(fault.Name);
        }

        return settings with { Faults = [.. settings.Faults.Where(chosen.Contains)], EveryPhase = true };

        bool IsRequired(Fault fault) =>
            settings.NamedFaults.Contains(fault.Name)
            || (fault.IsEssential && !settings.Avoid.IsEmpty)
            || (fault.IsDueAfterCutover && settings.UsesWorkarounds && QuietTimes.Fit(settings));

        int Place(Fault fault) =>
            IsRequired(fault) ? -1
            : fault.InEveryPlan || fault.IsDueAfterCutover || together.Contains(fault.Name) ? 0
            : turn.Contains(fault.Name) ? 1
            : isMarked || !MarksWholeRun(fault) ? 2 : 3;
    }

    /// <summary>Whether one such fault slows down the whole run: it comes last, unless such a one has its turn.</summary>
    private static bool MarksWholeRun(Fault fault) => fault.NeedsVolumes || fault.WipesNodes;

    /// <summary>The names of those that make an episode with another which must outlast an election, and finds most.</summary>
    private static HashSet<string> Together(ImmutableArray<Fault> faults, Chance chance) =>
        [.. faults.Select(fault => fault.PlanTogether(chance, faults)).OfType<Episode>().Where(episode => episode.IsWhole).SelectMany(episode => episode.Parts).Select(part => part.Fault.Name)];
}
