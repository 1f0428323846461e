using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Transfers leadership away and back after each rollout step, to check that a re-elected process uses fresh nonces and
/// current keys.
/// </summary>
internal sealed class LeaderLeadsTwice : Scenario
{
    public override string Name => "leader-leads-twice";

    public override string Summary =>
        "After each rollout step, transfers leadership away and back while clients write. The returning leader must "
        + "not reuse a nonce or an old key.";

    public override ImmutableArray<string> Ids => ["H-01", "D-04", "D-54", "D-56"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node that regains leadership continues its nonce counter and encrypts with the currently active key.",
            ["nonces", "envelopes", "canary-scan", "refusals"]),
    ];

    public override void Write(Script script)
    {
        foreach (var step in RolloutAction.InOrder[1..])
        {
            var twice = script.RollOut(step).Begin(new TransferBack(), FaultTarget.Leader);
            script.Elect().Grow(30).End(twice).Grow(30);
        }
    }
}
