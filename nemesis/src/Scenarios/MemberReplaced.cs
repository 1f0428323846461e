using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Wipes and re-adds each node, so that it catches up from a snapshot under an id that has already used nonces.
/// </summary>
internal sealed class MemberReplaced : Scenario
{
    public override string Name => "member-replaced";

    public override string Summary =>
        "After the rollout and a compaction, wipes and re-adds each node, and one of them temporarily under a new id. "
        + "Each must catch up without reusing a nonce.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-61", "D-121", "D-128", "D-130"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A node with an empty disk becomes a voter, holds the same values as its peers and reuses no nonce from "
            + "before the wipe.",
            ["live", "replicas", "nonces", "refusals", "sidecars", "writer-registry"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad().WithSnapshots();

    public override void Write(Script script)
    {
        script.RollOut().Grow(150);
        foreach (var node in script.Everyone)
            script.Do(new ReplaceMember { AsLearner = node != script.Everyone[0] }, 0, node).Grow(50);
        script.Do(new RenameMember(), 0.5, script.Everyone[0]).Grow(50);
    }
}
