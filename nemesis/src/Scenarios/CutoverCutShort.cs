using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Times out Raft cutover calls between proposal and apply; writes must continue either way. The leader's links are
/// delayed to widen that window.
/// </summary>
internal sealed class CutoverCutShort : Scenario
{
    private static readonly TimeSpan Delay = TimeSpan.FromSeconds(0.04);

    /// <summary>
    /// The maximum increase between successive call deadlines, in milliseconds. It must be well below the cutover's
    /// commit latency.
    /// </summary>
    private const int Step = 15;

    /// <summary>
    /// The seconds that links stay slow after the cutover calls. This lets the fault delay some traffic even if the
    /// calls are skipped.
    /// </summary>
    private const double Linger = 0.5;

    public override string Name => "cutover-cut-short";

    public override string Summary =>
        "Calls the Raft cutover with deadlines from 1 to 436 ms while the leader's links are slow, then completes it. "
        + "The rotation that follows is cut short too. Writes must continue, and be encrypted after the cutover.";

    public override ImmutableArray<string> Ids => ["H-11", "D-50", "D-52", "D-53"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Writes continue whenever the cutover call times out, and no entry after the cutover is cleartext.",
            ["live", "envelopes", "canary-scan", "coverage", "rollout"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.RotateStorage);
        var late = script.Begin(new SlowLink { Delay = Delay }, FaultTarget.Leader);
        for (var patience = 1; patience < 450; patience += Math.Min(patience, Step))
            script.Do(new AdminCutShort { Action = RolloutAction.EnableRaftEnvelope, Patience = TimeSpan.FromMilliseconds(patience) }, 0, FaultTarget.Leader);

        // Do not wait for log growth before this point, since writes may be blocked.
        script.End(late, Linger).RollOut(RolloutAction.EnableRaftEnvelope);
        late = script.Begin(new SlowLink { Delay = Delay }, FaultTarget.Leader);
        script.Do(new AdminCutShort { Action = RolloutAction.RotateRaft, Patience = Delay }, 0, FaultTarget.Leader);
        script.End(late, Linger).RollOut();
    }
}
