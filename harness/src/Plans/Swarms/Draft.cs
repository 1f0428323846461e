using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>A swarm plan under construction, with the expected start time of each step.</summary>
internal sealed class Draft(PlanSettings settings, SeededRandom random)
{
    /// <summary>The factor that shortens the faults' recovery estimates, which assume slow elections.</summary>
    private const double RecoveryShare = 0.6;

    /// <summary>The entries, beyond one snapshot interval, by which a follower must lag to need a snapshot.</summary>
    private const int LagEntries = 130;

    /// <summary>The possible scale factors for the faults' default durations, which assume slow elections.</summary>
    private static readonly double[] Scales = [0.1, 0.2, 0.3, 0.5, 1];

    private readonly PlanBuilder _plan = new();
    private readonly Dictionary<string, TimeSpan> _times = new(StringComparer.Ordinal);

    public PlanSettings Settings => settings;

    public SeededRandom Random => random;

    public Chance Chance { get; } = new(settings.Nodes, random) { Groups = settings.GroupCount };

    public AllowedMoments Moments { get; } = new(settings);

    public List<DraftFault> Faults { get; } = [];

    public List<(TimeSpan At, RolloutStep Step)> KeySteps { get; } = [];

    /// <summary>The plan's election timeout, or elastickv's default.</summary>
    public TimeSpan ElectionTimeout => settings.ElectionTimeout ?? TimeSpan.FromSeconds(2);

    /// <summary>The latest time at which a step may be scheduled to start.</summary>
    public TimeSpan End => PlanBuilder.Round(settings.TimeLimit * EpisodeSelection.PlannedShare);

    /// <summary>The steps sorted by expected time, which also puts each after its dependencies.</summary>
    public ImmutableArray<Step> Steps => [.. _plan.Steps.OrderBy(step => _times[step.Id])];

    public bool Draw(double probability) => random.NextDouble() < probability;

    /// <summary>
    /// Estimates how long clients take to write this many log entries, assuming that half of the operations are writes.
    /// </summary>
    public TimeSpan TimeOfEntries(double entries) =>
        TimeSpan.FromSeconds(2 * entries * settings.GroupCount / settings.Rate);

    /// <summary>How many steps of the rollout are expected to be done at a time.</summary>
    public int StepsDoneAt(TimeSpan time) => Math.Min(KeySteps.Count(step => step.At <= time), Moments.Steps.Length);

    /// <summary>Chooses random parameters, targets and a duration for a fault.</summary>
    public Episode PlanEpisode(Fault fault)
    {
        var episode = fault.PlanEpisode(Chance).Scale(random.Pick(Scales));
        var part = episode.Parts[0];
        if (part.Entries > 0 && fault.ForcesSnapshot)
        {
            var entries = (int)Math.Min(settings.Tuning.EntriesPerSnapshot, int.MaxValue / 2) + LagEntries;
            part = part with { Entries = entries, Lasts = TimeOfEntries(entries) };
        }

        return episode with { Parts = [part], Aftermath = episode.Aftermath * RecoveryShare };
    }

    public void AddKeyStep(TimeSpan at, string id, string action, uint? key, Trigger when)
    {
        _times[_plan.Take(action, when, key, id)] = at;
        KeySteps.Add((at, (RolloutStep)_plan.Steps[^1]));
    }

    public string AddWait(TimeSpan at, string id, Trigger when, bool isQuiet)
    {
        _times[_plan.Wait(when, isQuiet, id)] = at;
        return id;
    }

    /// <summary>Adds the inject and heal steps for an episode's first fault.</summary>
    /// <param name="at">When it is expected.</param>
    /// <param name="mayCostQuorum">See <see cref="FaultBeginStep.MayCostQuorum"/>.</param>
    public DraftFault AddFault(TimeSpan at, Episode episode, Trigger when, bool mayCostQuorum = false)
    {
        var part = episode.Parts[0];
        var fault = new DraftFault(_plan.Inject(part.Fault, when, mayCostQuorum), part.Fault, at, at + episode.Length);

        // Of a pause and a partition that wait for the same entries, the pause ends first: the node wakes up cut off.
        var linger = part.Fault.ControlsProcess || part.Fault.ForcesSnapshot ? TimeSpan.Zero : ElectionTimeout;
        var delay = PlanBuilder.Round(part.Entries > 0 ? linger : part.Lasts);
        var end = new Trigger { After = [fault.Id], Entries = part.Entries, Delay = delay };
        _times[fault.Id] = _times[_plan.Heal(fault.Id, end)] = at;
        Faults.Add(fault);
        return fault;
    }
}
