using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>The state of one <see cref="AvoidedFault"/> during a run. Guarded by the lock of its gate.</summary>
internal sealed class AvoidanceWindow(Avoidance avoidance, AvoidedFault rule)
{
    public AvoidedFault Rule => rule;

    /// <summary>The workaround whose refusal it waits for; null if it applies in any case.</summary>
    public WorkaroundHooks? Replaces { get; init; }

    public bool Applies => Replaces is not { IsRefused: false };

    /// <summary>Why a fault is left out, for a person.</summary>
    public string Reason => $"{rule.DescribeWindow()}{PlanCoverage.Because(avoidance)}";

    /// <summary>Whether the step with which it starts has begun.</summary>
    public bool HasOpened { get; set; } = rule.From is null;

    /// <summary>Whether the step with which it ends has begun.</summary>
    public bool IsClosing { get; set; }

    /// <summary>The wait that must be over before a selected fault is injected; false if it expired.</summary>
    public Task<bool> Settling { get; set; } = Task.FromResult(true);

    public bool Selects(Fault fault) => Applies && rule.Selects(fault);
}
