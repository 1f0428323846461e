using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans.Rollouts;

namespace Elastickv.Jepsen.Harness.Runs.Logs;

/// <summary>
/// Tracks the latest confirmed rollout phase. A write belongs to the phase that was current at its invocation.
/// </summary>
internal sealed class PhaseLog(Timeline timeline)
{
    private volatile int _current = -1;

    /// <summary>The number of the current phase; see <see cref="RolloutPhase.InOrder"/>.</summary>
    public int Current => _current;

    public string Name => _current < 0 ? "" : RolloutPhase.InOrder[_current];

    /// <summary>
    /// Records a rollout phase in the timeline and makes it current, unless it was already reached. A phase outside the
    /// usual sequence is only recorded.
    /// </summary>
    public void Reach(string phase)
    {
        var number = RolloutPhase.InOrder.IndexOf(phase);
        if (number >= 0 && number <= _current)
            return;
        timeline.Record(RunEventKind.Phase, phase);
        _current = Math.Max(number, _current);
    }
}
