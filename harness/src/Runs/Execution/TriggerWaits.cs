using System.Collections.Concurrent;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Steps;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Waits for the cluster conditions in a step's trigger.</summary>
internal sealed class TriggerWaits(Plan plan, FaultDriver faults, ClusterWaits waits, RaftWatch raft)
{
    private readonly ConcurrentDictionary<string, string> _observed = new(StringComparer.Ordinal);

    /// <summary>Returns the node where the step's trigger event was seen, or else the <c>leader</c> target.</summary>
    public string FindObserved(Step step) => _observed.GetValueOrDefault(step.Id, FaultTarget.Leader);

    /// <summary>
    /// Waits for the conditions that trigger a step. Records a timeout and returns false; the step then still runs,
    /// since it may heal the blocking fault.
    /// </summary>
    public async Task<bool> WaitAsync(Step step, Action<string> announce, CancellationToken timeUp)
    {
        var (trigger, awaited) = (step.When, "");
        var entries = $"{trigger.Entries} more log entries";
        var happened =
            await WaitIfAsync(trigger.NoLeader, "the leader to step down", () => waits.ForStepDownAsync(timeUp))
            && await WaitIfAsync(trigger.Leader, "a leader that can commit", () => waits.ForLeaderAsync(timeUp))
            && await WaitIfAsync(trigger.Entries > 0, entries, ForEntriesAsync)
            && await WaitIfAsync(trigger.Snapshot, "a snapshot on every node", () => waits.ForSnapshotAsync(timeUp))
            && await WaitIfAsync(
                trigger.Log is not null,
                $"the log line \"{trigger.Log}\"",
                () => waits.ForLineAsync(trigger.Log!, timeUp))
            && await WaitIfAsync(trigger.On is not null, Describe(trigger.On), ForMomentAsync);
        if (!happened)
            faults.Timeline.RecordData(PlanBegan.Kind, WaitExpired.Name, [], new WaitExpired(step.Id, awaited));
        return happened;

        // A missed event is no failure for a random plan. Its coverage shows which ones occurred.
        async Task<bool> ForMomentAsync() => await raft.WaitAsync(trigger.On!.Value, timeUp) is { } node
            ? _observed.TryAdd(step.Id, node)
            : !plan.Policy.RequiresEveryStep;

        Task<bool> ForEntriesAsync()
        {
            var isFilled = plan.Policy is { RequiresEveryStep: false, BudgetsFaults: false }
                && step is FaultEndStep end && faults.Find(end.Fault) is { ForcesSnapshot: true };

            // Only the default group's log is counted, and a dense workload sends it few writes.
            return isFilled || plan.Settings is { Dense: true, GroupCount: > 1 }
                ? waits.FillLogAsync(trigger.Entries, Count, timeUp)
                : waits.ForEntriesAsync(trigger.Entries, Count, timeUp);
        }

        void Count(ulong soFar) => announce(awaited = $"{entries} ({soFar} so far)");

        Task<bool> WaitIfAsync(bool isWanted, string what, Func<Task<bool>> wait)
        {
            if (!isWanted)
                return Task.FromResult(true);
            announce(awaited = what);
            return wait();
        }
    }

    private static string Describe(Moment? moment) => moment switch
    {
        Moment.Election => "an election",
        Moment.NewLeader => "a new leader",
        Moment.SnapshotTransfer => "a snapshot transfer",
        _ => "a membership change",
    };
}
