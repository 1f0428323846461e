using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Pauses all clients for two lease periods after the Raft cutover, to check that internal entries such as clock leases
/// are encrypted.
/// </summary>
internal sealed class IdleAfterCutover : Scenario
{
    public override string Name => "idle-after-cutover";

    public override string Summary =>
        "Stops all clients for three seconds after the Raft cutover, then resumes. Entries that the nodes propose "
        + "themselves must be encrypted.";

    public override ImmutableArray<string> Ids => ["D-57"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "Entries that nodes propose themselves are encrypted, and every node can apply them.",
            ["envelopes", "refusals"]),
    ];

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableRaftEnvelope).Do(new Idle(), 3, script.Everyone).Grow(50).RollOut();
    }
}
