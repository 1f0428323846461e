using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>A node that has never restarted has no epoch to forget. After the first loss it has one, under the same keys.</summary>
public sealed class WipedTwice : Scenario
{
    public override string Name => "wiped-twice";

    public override string Summary => "After the rollout one node loses its keys.json, writes again, and loses it once more.";

    public override ImmutableArray<string> Ids => ["D-94", "D-122"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("A rebuilt sidecar goes on above every epoch that the node has used.", ["refusals", "nonces", "writer-registry"]),
    ];

    public override void Write(Script script)
    {
        var first = script.RollOut().Grow(10).Begin(new WipeSidecar(), FaultTarget.Follower(1));
        script.End(first).Grow(60).Do(new WipeSidecar(), 0, FaultTarget.SameAs(first)).Grow(30);
    }
}
