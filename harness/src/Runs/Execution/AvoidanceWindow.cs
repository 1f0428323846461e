using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>The state of one <see cref="AvoidedFault"/> during a run. Guarded by the lock of its gate.</summary>
internal sealed class AvoidanceWindow(Avoidance avoidance, AvoidedFault rule)
{
    public AvoidedFault Rule => rule;

    /// <summary>The workaround whose rejection activates this window; null if it always applies.</summary>
    public WorkaroundHooks? Replaces { get; init; }

    public bool Applies => Replaces is not { IsRefused: false };

    /// <summary>The explanation reported when the window excludes a fault.</summary>
    public string Reason => $"{rule.DescribeWindow()}{PlanCoverage.FormatIssueSuffix(avoidance)}";

    /// <summary>Whether the window's first rollout step has started.</summary>
    public bool HasOpened { get; set; } = rule.From is null;

    /// <summary>Whether the window's last rollout step has started.</summary>
    public bool IsClosing { get; set; }

    /// <summary>The wait that must be over before a selected fault is injected; false if it expired.</summary>
    public Task<bool> Settling { get; set; } = Task.FromResult(true);

    public bool Selects(Fault fault) => Applies && rule.Selects(fault);
}
