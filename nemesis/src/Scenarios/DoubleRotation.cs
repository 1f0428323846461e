using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>One moment of <see cref="AdminAbuse"/> by itself, for a node that does not get that far there.</summary>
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
