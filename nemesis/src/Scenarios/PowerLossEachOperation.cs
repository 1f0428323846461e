using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Every kind of row goes through the life of the keys, and each operation is replayed at a start.</summary>
internal sealed class PowerLossEachOperation : Scenario
{
    public override string Name => "power-loss-each-operation";

    public override string Summary =>
        "With data of all four protocols, cuts power to all nodes after a rewrite, a retirement, a rewrap and a rotation "
        + "under the new KEK. Another rotation comes in the middle of the rewrite.";

    public override ImmutableArray<string> Ids => ["D-30", "D-85", "D-165"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A rewrite changes nothing of a row but its encryption.", ["replicas", "key-operations"]),
        new("Every acknowledged key operation survives a power loss.", ["sidecars", "refusals", "envelopes", "nonces"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad().WithSnapshots() with { Workload = "registers,hashes,expiry,dynamodb,s3,sqs" };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(100).RollOut().WaitForSnapshot();
        script.Do(new SlowRewrite(), 0, script.Everyone).Take(RolloutAction.RotateStorage, key: 5).Grow(10);
        CutPower(script.Take(RolloutAction.RewriteValues));
        CutPower(script.Take(RolloutAction.RetireStorage, key: 1));
        foreach (var node in script.Everyone)
            script.Do(new NewKek(), 0, node).Grow(5);
        CutPower(script.Take(RolloutAction.RewrapKeys));
        CutPower(script.Take(RolloutAction.RotateStorage, key: 6));
    }

    private static Script CutPower(Script script) => script.Do(new PowerLoss(), 0, script.Everyone).Grow(30);
}
