using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>Calls the <see cref="WorkaroundHooks"/> of the workarounds that a plan asks for.</summary>
internal sealed class RunWorkarounds(List<WorkaroundHooks> all)
{
    public static RunWorkarounds None { get; } = new([]);

    public IReadOnlyList<WorkaroundHooks> All => all;

    public bool PreparesNewcomers => all.Exists(workaround => workaround.PreparesNewcomers);

    public static RunWorkarounds Create(
        Plan plan, ICluster cluster, IClusterControl control, Timeline timeline, TimeProvider time)
    {
        var avoid = plan.Settings.Avoid;
        var run = new WorkaroundContext(plan, cluster, control, time)
        {
            Record = timeline.RecordData,
            BeginWait = timeline.Waits.Begin,
        };
        var asked = WorkaroundCatalogue.Create(avoid).ToList();
        foreach (var workaround in asked)
        {
            workaround.Attach(run, avoid.First(avoidance => avoidance.Workarounds.Contains(workaround.Name)).Issue);
            timeline.Recorded += workaround.Observe;
        }

        return new RunWorkarounds(asked);
    }

    public Task BeforeClusterAsync(CancellationToken stop) => InOrderAsync(each => each.BeforeClusterAsync(stop));

    public async Task BeforeFaultAsync(FaultBeginStep step, NodeReadiness nodes, CancellationToken stop)
    {
        // Such a fault may perform any step, so prepare for the last, which has the strictest requirements.
        if (step.Fault.MayTakeStep)
            await BeforeStepAsync(RolloutAction.RotateRaft, nodes, stop);
        await InOrderAsync(each => each.BeforeFaultAsync(step, nodes, stop));
    }

    public void AfterFault(string id) => all.ForEach(each => each.AfterFault(id));

    public async Task<bool> BeforeStepAsync(string action, NodeReadiness nodes, CancellationToken stop)
    {
        var isSafe = true;
        foreach (var workaround in all)
            isSafe &= await workaround.BeforeStepAsync(action, nodes, stop);
        return isSafe;
    }

    public IRolloutCall AddTo(IRolloutCall call) =>
        call.Action == RolloutAction.RotateStorage ? new HookedRotation(call, all) : call;

    public RebuiltSidecar BeforeRepair(RebuiltSidecar sidecar) =>
        all.Aggregate(sidecar, (current, each) => each.BeforeRepair(current));

    public Task BeforeJoinAsync(RebuiltSidecar sidecar) =>
        InOrderAsync(each => each.PreparesNewcomers ? each.BeforeJoinAsync(sidecar) : Task.CompletedTask);

    private async Task InOrderAsync(Func<WorkaroundHooks, Task> hook)
    {
        foreach (var workaround in all)
            await hook(workaround);
    }
}
