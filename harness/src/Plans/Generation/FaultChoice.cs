using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Chooses fault kinds automatically to fit the time limit: those that follow rollout steps, the mandatory ones, and a
/// set that rotates with the seed so that a few seeds cover all kinds.
/// </summary>
internal static class FaultChoice
{
    /// <summary>
    /// The fraction of a plan's remaining time to fill with distinct faults. The rest is for repeats and longer faults.
    /// </summary>
    private const double Share = 0.8;

    /// <summary>The maximum fraction of the time for episodes that follow rollout steps.</summary>
    private const double AfterStepShare = 0.5;

    /// <summary>The number of fault kinds that each seed prioritizes in the rotation.</summary>
    private const int KindsPerSeed = 4;

    /// <param name="settings">The settings, with every candidate fault.</param>
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="PlanException">A setting is out of its range.</exception>
    /// <returns>The settings with only the chosen faults, in their original order, and <c>EveryPhase</c> set.</returns>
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
        var together = FindCombinedFaults(wanted, new Chance(settings.Nodes, random.Fork()));
        var budget = EpisodeSelection.Budget(settings);
        var behind = AfterStepEpisodes.Plan(wanted, chance, budget * AfterStepShare, settings);
        var chosen = behind.SelectMany(episode => episode.Parts).Select(part => part.Fault.Name).ToHashSet(StringComparer.Ordinal);
        var left = (budget - EpisodeSelection.Cost(behind)) * Share;
        // The faults that no run should miss may also use the time that is kept free.
        var reserve = left * (1 - Share) / Share;
        var turn = Enumerable.Range(0, KindsPerSeed).Select(next => settings.Faults[(int)(((seed * KindsPerSeed) + (ulong)next) % (ulong)settings.Faults.Length)]).ToHashSet(StringComparer.Ordinal);
        var isMarked = wanted.Any(fault => turn.Contains(fault.Name) && SlowsWholeRun(fault));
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
            : isMarked || !SlowsWholeRun(fault) ? 2 : 3;
    }

    /// <summary>
    /// Checks whether a fault slows down the whole run. Such faults are chosen last, unless the seed prioritizes one of
    /// them.
    /// </summary>
    private static bool SlowsWholeRun(Fault fault) => fault.NeedsVolumes || fault.WipesNodes;

    /// <summary>
    /// Returns the faults that occur in combinations that must outlast an election. Such combinations find the most
    /// bugs.
    /// </summary>
    private static HashSet<string> FindCombinedFaults(ImmutableArray<Fault> faults, Chance chance) =>
        [.. faults.Select(fault => fault.PlanTogether(chance, faults)).OfType<Episode>().Where(episode => episode.IsWhole).SelectMany(episode => episode.Parts).Select(part => part.Fault.Name)];
}
