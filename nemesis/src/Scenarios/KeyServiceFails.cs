using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Fails the key service during starts and rotations. A follower is paused so that it applies the rotation during the
/// outage, after the leader has validated the key.
/// </summary>
internal sealed class KeyServiceFails : Scenario
{
    public override string Name => "key-service-fails";

    public override string Summary =>
        "Keeps the KEK in a key service (Vault, unless --kek-service names another), "
        + "which is down, slow or denying during starts and rotations.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("No node starts without its key service.", ["refusals"]),
        new("No node falls back to cleartext, and all recover with the service.", ["canary-scan", "envelopes", "live"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad() with { KekService = usual.KekService ?? KeyServiceKind.Vault };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope);
        foreach (var state in new[] { KeyServiceState.Down, KeyServiceState.Denied, KeyServiceState.Slow })
            script.Do(new KeyServiceOutage { State = state, Restarts = true }, 0, FaultTarget.Follower(1)).Grow(20);

        RotateWithLateFollower(script, RolloutAction.RotateStorage, KeyServiceState.Down);
        script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(20);
        RotateWithLateFollower(script, RolloutAction.RotateRaft, KeyServiceState.Denied);
    }

    private static void RotateWithLateFollower(Script script, string rotation, KeyServiceState state)
    {
        var pause = script.Begin(new Pause(), FaultTarget.Follower(1));
        var slow = script.Begin(new KeyServiceOutage { State = KeyServiceState.Slow }, FaultTarget.Leader);
        script.RollOut(rotation).End(slow).Grow(20);
        var outage = script.Begin(new KeyServiceOutage { State = state }, FaultTarget.Leader);
        script.End(pause).End(outage, 1).Grow(60);
    }
}
