using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workarounds;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>The state of one <see cref="AvoidedFault"/> during a run. Guarded by the lock of its gate.</summary>
internal sealed class AvoidanceWindow(Avoidance avoidance, AvoidedFault rule)
{
    public AvoidedFault Rule => rule;

    /// <summary>
    /// The workaround that this fault exclusion replaces if the build rejects the workaround; null if the exclusion
    /// always applies.
    /// </summary>
    public WorkaroundHooks? Replaces { get; init; }

    public bool Applies => Replaces is not { IsRefused: false };

    /// <summary>The explanation reported when the window excludes a fault.</summary>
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
