using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Generation;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Plans.Swarms;

/// <summary>
/// Schedules a swarm plan's concurrent fault streams, each injecting one fault at a time at its own pace. A fault that
/// would cost the quorum usually waits, but is occasionally allowed.
/// </summary>
internal sealed class FaultStreams(Draft draft, AimedFaults aimed, StackedFaults stacked)
{
    /// <summary>The choices for a stream's maximum pause between faults, in seconds.</summary>
    private static readonly double[] Paces = [2, 4, 8];

    /// <summary>The probabilities of injecting a fault that would break the quorum. Each plan picks one.</summary>
    private static readonly double[] QuorumLossShares = [0, 0.1, 0.3];

    /// <summary>
    /// The time limit for one group of related faults. Groups expected to take longer, such as a slow forced snapshot,
    /// are skipped.
    /// </summary>
    private static readonly TimeSpan LongestFault = TimeSpan.FromSeconds(8);

    /// <summary>The minimum pause between a stream's faults, even when it is behind schedule.</summary>
    private static readonly TimeSpan LeastPause = TimeSpan.FromSeconds(0.2);

    /// <summary>
    /// How far a fault schedule may run ahead of delayed encryption steps. The limit keeps faults and steps
    /// overlapping.
    /// </summary>
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(1.5);

    private readonly double _quorumLossShare = draft.Random.Pick(QuorumLossShares);

    /// <returns>The last step of each stream.</returns>
    public IEnumerable<string> Write(IEnumerable<Fault> faults)
    {
        var streams = faults.GroupBy(fault => fault.Stream, StringComparer.Ordinal)
            .Select(kinds => new Stream([.. kinds], draft.Random.Pick(Paces)))
            .ToList();
        streams.ForEach(stream => ScheduleAfterPause(stream, StepWriter.WarmUp));
        while (streams.MinBy(stream => stream.Clock) is { } next && next.Clock < draft.End)
            Advance(next);
        return streams.SelectMany(stream => stream.Last);
    }

    private void ScheduleAfterPause(Stream stream, TimeSpan from) => stream.Clock = from + draft.Chance.Seconds(LeastPause.TotalSeconds, stream.Pace);

    private void Advance(Stream stream)
    {
        var episode = draft.PlanEpisode(draft.Random.Pick(stream.Kinds));
        var (fault, at) = (episode.Parts[0].Fault, stream.Clock);
        var stepsDone = draft.StepsDoneAt(at);
        if (episode.Length > LongestFault
            || (fault.After is { } needed && RolloutAction.Position(needed) >= stepsDone)
            || !draft.Moments.AllowsAfter(episode, stepsDone))
        {
            ScheduleAfterPause(stream, at);
            return;
        }

        var rivals = fault.DisablesNodes ? ListDisabling(at, episode.Length) : [];
        if (ChooseTargets(fault, rivals, at) is not var (targets, mayCostQuorum))
        {
            stream.Clock = rivals.Min(other => other.To) + draft.Chance.Seconds(0.3, 1.5);
            return;
        }

        var keyStep = draft.KeySteps.Where(step => step.At < at - MaxLead).Select(step => step.Step.Id).LastOrDefault();
        var awaited = new[] { fault.After, FaultTarget.SameAsFault(targets[0]), keyStep }.OfType<string>();
        var when = new Trigger
        {
            At = PlanBuilder.Round(at - LeastPause),
            After = [.. stream.Last.Union(awaited, StringComparer.Ordinal)],
            Delay = LeastPause,
        };
        episode = episode with { Parts = [episode.Parts[0] with { Fault = fault with { Targets = targets } }] };
        if (stacked.Extend(episode, stepsDone) is var stack && ListDisabling(at, stack.Length).Count == 0)
            episode = stack;
        var added = draft.AddFault(at, episode, when, mayCostQuorum);
        stream.Last = [added.EndId, .. stacked.Add(episode, added)];
        aimed.Follow(added);
        ScheduleAfterPause(stream, added.To);
    }

    /// <summary>Lists the faults expected to disable a node during the given interval.</summary>
    private List<DraftFault> ListDisabling(TimeSpan at, TimeSpan length) =>
        draft.Faults.FindAll(other => other.Fault.DisablesNodes && other.From < at + length && at < other.To);

    /// <summary>
    /// Chooses a fault's targets. Returns null if the fault must wait for <c>rivals</c>, the concurrent faults that
    /// disable nodes.
    /// </summary>
    private (ImmutableArray<string> Targets, bool MayCostQuorum)? ChooseTargets(Fault fault, List<DraftFault> rivals, TimeSpan at)
    {
        const double SameNodeShare = 0.25, AnyNodeShare = 0.3;
        var targets = fault is { DisablesNodes: true, Targets: [FaultTarget.Leader] } && draft.Draw(AnyNodeShare)
            ? [draft.Chance.Follower()]
            : fault.Targets;
        if (fault.DisablesNodes && targets is [FaultTarget.Leader])
            targets = [FaultTarget.LeaderOf(1 + draft.Random.Next(draft.Settings.GroupCount))];
        var excess = rivals.Sum(other => other.Fault.Targets.Length) + targets.Length - Math.Max(1, (draft.Settings.Nodes - 1) / 2);
        if (rivals.Count == 0 || (excess <= 0 && !fault.NeedsCluster))
            return (targets, false);
        if (fault.NeedsCluster || fault.ForcesSnapshot || excess > 1)
            return null;
        if (rivals is [var only] && only.From <= at && !(fault.ControlsProcess && only.Fault.ControlsProcess) && draft.Draw(SameNodeShare))
            return ([FaultTarget.SameAs(only.Id)], false);
        return draft.Draw(_quorumLossShare) ? (targets, true) : null;
    }

    private sealed record Stream(ImmutableArray<Fault> Kinds, double Pace)
    {
        public TimeSpan Clock { get; set; }

        public ImmutableArray<string> Last { get; set; } = [];
    }
}
