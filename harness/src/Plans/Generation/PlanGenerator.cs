using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Seeds;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Generates a plan from a seed. Faults overlap the rollout steps, every requested kind occurs at least once, and
/// episodes run one at a time. Disk captures use no randomness, so they do not change a seed's faults.
/// </summary>
/// <remarks>
/// <see cref="EpisodeSelection"/> chooses episodes to fit the time limit, <see cref="EpisodeOrder"/> interleaves them
/// with the rollout, <see cref="StepWriter"/> turns the result into timed steps, and <see cref="CapturePlacement"/>
/// adds the captures.
/// </remarks>
internal static class PlanGenerator
{
    /// <param name="faults">The fault catalogue.</param>
    /// <exception cref="PlanException">A setting is out of its range, or the time limit is too short for the faults.</exception>
    public static Plan Generate(ulong seed, PlanSettings settings, ImmutableArray<Fault> faults)
    {
        PlanLimits.Check(settings);
        foreach (var avoidance in settings.Avoid)
            AvoidanceValidator.Validate(avoidance, faults);
        var wanted = settings.Faults.Distinct(StringComparer.Ordinal).Select(name => faults.Named(name)).ToList();
        if (settings.Unencrypted && wanted.Find(fault => fault.NeedsEncryption) is { } keyFault)
            throw new PlanException($"the fault {keyFault.Name} needs encryption: leave it out, or run with encryption.");

        if (wanted.Find(fault => fault.ObstacleWith(settings) is not null) is { } misfit)
            throw new PlanException($"the fault {misfit.Name} is impossible here: {misfit.ObstacleWith(settings)}.");
        var random = new SeededRandom(seed);
        var moments = new AllowedMoments(settings);
        var episodes = new EpisodeSelection(settings, [.. wanted.Where(moments.Allows)], random.Fork()).Select();
        if (settings.EveryPhase)
            MoveAfterCutover(episodes);
        ClusterEpisodes.AimAtGroups(episodes, settings, new SeededRandom(~seed).Fork());
        ClusterEpisodes.AddUpgrades(episodes, settings, faults.Where(moments.Allows), new SeededRandom(seed + 1));
        var order = EpisodeOrder.Arrange([.. episodes.Select(moments.Place).OfType<Episode>()], moments);
        QuietTimes.MoveLagAfterLeaderChange(order, settings);
        var plan = new Plan
        {
            Version = Plan.CurrentVersion,
            Seed = seed,
            Settings = settings,
            Steps = CapturePlacement.Add(new StepWriter(settings, random.Fork()).Write(order), settings.Captures),
        };
        PlanValidator.Validate(plan, "generated plan");
        return plan;
    }

    /// <summary>
    /// Defers one episode of each <c>Fault.IsDueAfterCutover</c> fault until after the Raft cutover. An essential fault
    /// then targets the leader.
    /// </summary>
    private static void MoveAfterCutover(List<Episode> episodes)
    {
        var moved = new HashSet<string>(StringComparer.Ordinal);
        for (var index = 0; index < episodes.Count; index++)
        {
            if (episodes[index] is not { Behind: null, Parts: [{ Fault.IsDueAfterCutover: true } part] } || !moved.Add(part.Fault.Name))
                continue;
            var fault = part.Fault.IsEssential ? part.Fault with { Targets = [FaultTarget.Leader] } : part.Fault;
            episodes[index] = episodes[index] with { Parts = [part with { Fault = fault }], NotBefore = RolloutAction.EnableRaftEnvelope };
        }
    }
}
