using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Probing;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Sends admin calls to a leader with each partial set of encryption flags that <see cref="RolloutGuards"/> does not
/// cover.
/// </summary>
internal sealed class FlagSubsets : ProbeScenario
{
    public override string Name => "flag-subsets";

    public override string Summary =>
        "Before the bootstrap, sends admin calls to a leader with each other subset of the encryption flags that "
        + "lets a node start.";

    public override ImmutableArray<string> Ids => ["D-157"];

    protected override string Expected => "Only a leader with all encryption flags begins a rollout.";

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.ConfirmCapability);
        foreach (var way in PartialFlags.Every[1..])
            script.Do(new PartialFlags { Way = way }, 0, FaultTarget.Follower(1)).Grow(10);
        script.RollOut().Grow(20);
    }
}
