using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Sends two conflicting storage rotations at once. Extracted from <see cref="AdminAbuse"/> for builds that fail
/// earlier in that scenario.
/// </summary>
internal sealed class DoubleRotation : Scenario
{
    public override string Name => "double-rotation";

    public override string Summary =>
        "Sends two storage rotations with different keys under one id at once. Only one may take effect.";

    public override ImmutableArray<string> Ids => ["D-147"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Of two concurrent rotations one is rejected, and no node halts.", ["admin", "refusals"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(30);
        script.Do(new AdminTwice { Action = RolloutAction.RotateStorage }, 0, FaultTarget.Leader).Grow(30).RollOut();
    }
}
