using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Tests key service outages and rotation. Nightly only, since the real node's behaviour is unrecorded.
/// </summary>
internal sealed class KeyServiceStates : Scenario
{
    public const string Title = "key-service-states";

    public override string Name => Title;

    public override string Summary =>
        "The key service is down or denying before the bootstrap, rotates its key, and is down under load.";

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node starts again after an early outage, and after the service's key was rotated.", ["refusals"]),
        new("Requests do not depend on the key service.", [KeyServiceChecker.Title, "availability"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual.WithLightLoad() with { KekService = usual.KekService ?? KeyServiceKind.Vault };

    public override void Write(Script script)
    {
        foreach (var state in new[] { KeyServiceState.Down, KeyServiceState.Denied })
            script.Do(new KeyServiceOutage { State = state, Restarts = true }, 0, FaultTarget.Follower(1)).Grow(20);

        // The sidecars end up with data keys under two versions of the KEK, neither of which is the newest.
        script.RollOut(RolloutAction.EnableStorageEnvelope).Do(new RotateServiceKey(), 0, FaultTarget.Leader)
            .RollOut().Grow(60).Do(new CutKeyService(), CutKeyService.UsualSeconds, FaultTarget.Leader)
            .Do(new RotateServiceKey(), 0, FaultTarget.Leader)
            .Do(new Kill(), 0, FaultTarget.Follower(1)).Grow(20);
    }
}
