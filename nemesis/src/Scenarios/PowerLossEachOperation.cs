using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Cuts power after a rewrite, a retirement, a rewrap and a rotation, so that each is replayed at startup over all row
/// types.
/// </summary>
internal sealed class PowerLossEachOperation : Scenario
{
    private const int KeptSnapshots = 3;

    public override string Name => "power-loss-each-operation";

    public override string Summary =>
        "With data of all four protocols, cuts power to all nodes after a rewrite, a retirement, a rewrap and a rotation "
        + "under the new KEK. Another rotation comes in the middle of the rewrite.";

    public override ImmutableArray<string> Ids => ["D-30", "D-85", "D-131", "D-165"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A rewrite changes nothing of a row but its encryption.", ["replicas", "key-operations"]),
        new(
            "Every acknowledged key operation survives a power loss.",
            ["sidecars", "refusals", "envelopes", "nonces", "writer-registry"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad().WithSnapshots() with { Workload = "registers,hashes,expiry,dynamodb,s3,sqs" };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(100).RollOut().WaitForSnapshot();
        script.Do(new SlowRewrite(), 0, script.Everyone).Take(RolloutAction.RotateStorage, key: 5).Grow(10);
        script.Take(RolloutAction.RewriteValues).Do(new PowerLoss(), 0, script.Everyone);

        // Without clients, no new snapshots would replace those that have the old key.
        for (var snapshot = 0; snapshot < KeptSnapshots; snapshot++)
            script.WaitForSnapshot().Rest(0);
        Replay(script, () => script.Take(RolloutAction.RetireStorage, key: 1));
        foreach (var node in script.Everyone)
            script.Do(new NewKek(), 0, node).Grow(5);
        Replay(script, () => script.Take(RolloutAction.RewrapKeys));
        Replay(script, () => script.Take(RolloutAction.RotateStorage, key: 6));
    }

    /// <summary>
    /// Runs a key operation and then cuts power. Clients are paused, since their writes would trigger a snapshot and
    /// leave nothing to replay.
    /// </summary>
    private static void Replay(Script script, Action operation)
    {
        var idle = script.Begin(new Idle(), script.Everyone);
        operation();
        var outage = script.Begin(new PowerLoss(), script.Everyone);
        script.End(idle).End(outage).Grow(30);
    }
}
