using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Converts scheduled slots to plan steps. Each slot waits for its start time and for the previous slot to end, so
/// delays never make episodes overlap.
/// </summary>
internal sealed class StepWriter(PlanSettings settings, SeededRandom random)
{
    /// <summary>The initial fault-free period, in which clients write unencrypted (phase 0) values.</summary>
    public static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1.5);

    /// <summary>The minimum offset between the starts of a fault and the rollout call that it overlaps.</summary>
    private static readonly TimeSpan MinOverlapOffset = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan MaxOverlapOffset = TimeSpan.FromMilliseconds(30);

    private readonly PlanBuilder _plan = new();
    private ImmutableArray<string> _before = [];

    public ImmutableArray<Step> Write(List<Slot> slots)
    {
        var quiet = QuietTimes.Place(slots, settings);
        var lengths = slots.Select((slot, index) => slot.Length + (quiet.Contains(index) ? QuietTimes.Length : default))
            .ToList();
        var work = lengths.Aggregate(TimeSpan.Zero, (sum, length) => sum + length);
        var spare = settings.TimeLimit * EpisodeSelection.PlannedShare - WarmUp - work;
        var pause = spare > TimeSpan.Zero && slots.Count > 0 ? spare / slots.Count : TimeSpan.Zero;
        var at = WarmUp;
        foreach (var (index, slot) in slots.Index())
        {
            Write(slot, at, followsQuiet: index > 0 && quiet.Contains(index - 1));
            if (quiet.Contains(index))
                AddQuiet(slot);
            at += lengths[index] + pause;
        }

        // Without a rollout to spread over the time limit, the clients would stop with the last fault.
        if (settings.Unencrypted)
        {
            var end = PlanBuilder.Round(settings.TimeLimit * EpisodeSelection.PlannedShare);
            _plan.Wait(new Trigger { At = end, After = _before }, id: "end");
        }

        return _plan.Steps;
    }

    private void Write(Slot slot, TimeSpan at, bool followsQuiet)
    {
        var gap = slot.Episode is { } next ? EpisodeSelection.GapBefore(next) : EpisodeSelection.MeanGap;

        // A quiet time serves as the gap, which is still drawn so that the seed keeps its later draws.
        var delay = random.Between(gap * 0.5, gap * 1.5);
        var opening = new Trigger { At = PlanBuilder.Round(at), After = _before, Delay = followsQuiet ? default : delay };
        if (slot.Episode is not { } episode)
            _before = [_plan.Take(slot.Action!, opening)];
        else if (slot.Action is not { } action)
            _before = AddEpisode(episode, opening).Ends;
        else if (random.NextBoolean())
            _before = AddRolloutThenEpisode(action, episode, opening);
        else
            _before = AddEpisodeThenRollout(action, episode, opening);
    }

    private ImmutableArray<string> AddRolloutThenEpisode(string action, Episode episode, Trigger opening)
    {
        var rollout = _plan.Take(action, opening);
        return AddEpisode(episode, new Trigger { During = rollout, Delay = DrawOverlapOffset() }).Ends.Add(rollout);
    }

    private ImmutableArray<string> AddEpisodeThenRollout(string action, Episode episode, Trigger opening)
    {
        var (first, ends) = AddEpisode(episode, opening);
        return ends.Add(_plan.Take(action, new Trigger { During = first, Delay = DrawOverlapOffset() }));
    }

    private void AddQuiet(Slot slot)
    {
        var when = new Trigger { After = _before, Leader = slot.Episode is not null, Delay = QuietTimes.Length };
        var subject = slot.Action ?? _plan.Steps.OfType<FaultBeginStep>().Last().Id;
        _before = [_plan.Wait(when, id: $"{subject}-quiet")];
    }

    /// <summary>
    /// Adds an episode's inject and heal steps. Returns the first injection's id and all the heal ids.
    /// </summary>
    private (string First, ImmutableArray<string> Ends) AddEpisode(Episode episode, Trigger opening)
    {
        var first = _plan.Inject(episode.Parts[0].Fault, opening);
        List<string> ends = [_plan.Heal(first, End(first, episode.Parts[0]))];
        foreach (var part in episode.Parts[1..])
        {
            var when = new Trigger { During = first, Delay = PlanBuilder.Round(part.Begins) };
            var targets = part.Fault.Targets
                .Select(target => FaultTarget.SameAsFault(target) is null ? target : FaultTarget.SameAs(first));
            var id = _plan.Inject(part.Fault with { Targets = [.. targets] }, when);
            ends.Add(_plan.Heal(id, End(id, part)));
        }

        return (first, [.. ends]);
    }

    private static Trigger End(string fault, EpisodePart part) =>
        part.Entries > 0
            ? new Trigger { After = [fault], Entries = part.Entries }
            : new Trigger { After = [fault], Delay = PlanBuilder.Round(part.Lasts) };

    private TimeSpan DrawOverlapOffset() => random.Between(MinOverlapOffset, MaxOverlapOffset);
}
