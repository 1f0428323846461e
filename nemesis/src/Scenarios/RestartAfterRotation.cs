using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Restarts all nodes right after a storage key rotation. Extracted from <see cref="PowerLossEachStep"/>, so that a
/// known issue here does not block that scenario's later steps.
/// </summary>
internal sealed class RestartAfterRotation : Scenario
{
    public override string Name => "restart-after-rotation";

    public override string Summary =>
        "Kills all nodes as soon as the storage key is rotated, before they have registered under the new key. All "
        + "must restart.";

    public override ImmutableArray<string> Ids => ["D-120", "D-151"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A node that stops right after a rotation restarts and registers under the new key.", ["refusals", "writer-registry"]),
    ];

    public override void Write(Script script)
    {
        // Far enough from the bootstrap that a known issue about restarts after it does not delay the kill.
        script.RollOut(RolloutAction.EnableStorageEnvelope).Grow(80).Pause(2);
        script.RollOut(RolloutAction.RotateStorage).Do(new Kill(), 0, script.Everyone).Grow(30).RollOut();
    }
}
