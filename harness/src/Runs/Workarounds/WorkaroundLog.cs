using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Workarounds;

/// <summary>Knows which workarounds a plan asks for, and records their use.</summary>
internal sealed class WorkaroundLog(ImmutableArray<Avoidance> avoid, Timeline timeline)
{
    public Timeline Timeline => timeline;

    /// <summary>The event for a use of a <see cref="Workaround"/>; null if no known issue asks for it.</summary>
    public WorkaroundUsed? Find(string workaround) =>
        avoid.FirstOrDefault(avoidance => avoidance.Workarounds.Contains(workaround)) is { } asking
            ? new WorkaroundUsed(workaround, asking.Issue)
            : null;

    public void Record(WorkaroundUsed used, params ImmutableArray<string> nodes) =>
        timeline.RecordData(WorkaroundUsed.Kind, used.Workaround, nodes, used);
}
