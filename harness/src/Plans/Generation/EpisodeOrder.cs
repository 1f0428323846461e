using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Plans.Generation;

/// <summary>
/// Interleaves groups of faults with rollout steps, keeping the given order where possible. Each group runs after the
/// step that it requires, and before the next step if it must follow directly. A step runs alone if no group may
/// overlap it.
/// </summary>
internal static class EpisodeOrder
{
    public static List<Slot> Arrange(List<Episode> episodes, AllowedMoments moments)
    {
        if (moments.Steps.IsEmpty)
            return episodes.ConvertAll(episode => new Slot(episode, null));
        var waiting = episodes.ToList();
        var slots = new List<Slot>();
        var actions = new Queue<string>(RolloutAction.InOrder);
        while (waiting.Count > 0 || actions.Count > 0)
        {
            var taken = RolloutAction.InOrder.Length - actions.Count;
            var bound = waiting.FindIndex(episode => episode.Behind is { } step && RolloutAction.InOrder.IndexOf(step) == taken - 1);
            var free = waiting.FindIndex(episode => IsFree(episode, taken) && moments.AllowsAfter(episode, taken));
            var meeting = waiting.FindIndex(episode => IsFree(episode, taken) && moments.AllowsDuring(episode, taken));
            var placed = episodes.Count - waiting.Count;
            var isDue = actions.Count > 0 && taken * episodes.Count <= placed * RolloutAction.InOrder.Length;
            var next = Choose(bound, MayStandAlone() ? free : -1, isDue);
            if (next < 0)
                slots.Add(new Slot(Take(meeting), actions.Dequeue()));
            else
                slots.Add(new Slot(Take(next), null));
        }

        return slots;

        // Keep one episode to overlap each remaining step.
        bool MayStandAlone() => !waiting.Exists(episode => episode.Behind is not null) || waiting.Count(episode => episode.Behind is null) > actions.Count;

        Episode? Take(int index)
        {
            if (index < 0)
                return null;
            var episode = waiting[index];
            waiting.RemoveAt(index);
            return episode;
        }
    }

    /// <summary>
    /// Chooses the next group of faults to run between rollout steps, or -1 to run a step. The group <c>bound</c> must
    /// precede the next step, so it runs even if the next step is due.
    /// </summary>
    private static int Choose(int bound, int free, bool isDue)
    {
        if (isDue || free < 0)
            return bound;
        return bound < 0 ? free : Math.Min(bound, free);
    }

    private static bool IsFree(Episode episode, int taken) => episode.Behind is null && taken >= StepsBefore(episode);

    /// <summary>Returns the number of rollout steps that must precede the episode.</summary>
    private static int StepsBefore(Episode episode) =>
        episode.Parts.Select(part => part.Fault.After).Append(episode.NotBefore)
            .Max(step => step is null ? 0 : RolloutAction.InOrder.IndexOf(step) + 1);
}
