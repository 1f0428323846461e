using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>
/// Tracks the period of a run in which an <see cref="AvoidedFault"/> must not be injected. Guarded by the
/// <c>AvoidanceGate</c> lock.
/// </summary>
internal sealed class AvoidanceWindow(Avoidance avoidance, AvoidedFault rule)
{
    public AvoidedFault Rule => rule;

    /// <summary>
    /// The workaround that makes it unnecessary to exclude the fault, unless the build rejects that workaround. Null if
    /// the fault is always excluded.
    /// </summary>
    public WorkaroundHooks? Replaces { get; init; }

    public bool Applies => Replaces is not { IsRefused: false };

    public string Reason => $"{rule.DescribeWindow()}{PlanCoverage.FormatIssueSuffix(avoidance)}";

    /// <summary>Whether the window's first rollout step has started.</summary>
    public bool HasOpened { get; set; } = rule.From is null;

    /// <summary>Whether the window's last rollout step has started.</summary>
    public bool IsClosing { get; set; }

    /// <summary>
    /// A task that completes when the excluded faults may be injected again. Its result is false if the wait timed out.
    /// </summary>
    public Task<bool> Settling { get; set; } = Task.FromResult(true);

    public bool Selects(Fault fault) => Applies && rule.Selects(fault);
}
