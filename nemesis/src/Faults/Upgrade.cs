using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Jepsen.Nemesis.Nodes;

namespace Elastickv.Jepsen.Nemesis.Faults;

/// <summary>
/// Simulates the phase 0 upgrade: before the key bootstrap, runs a node without encryption flags and then restarts it
/// with them.
/// </summary>
internal sealed record Upgrade : FlaglessFault
{
    internal override FaultDescription Description => new()
    {
        Name = "upgrade",
        Group = FaultGroup.Process,
        Summary = "Before the bootstrap, runs a node without encryption flags, then restarts it with them. It must "
            + "serve in both configurations.",
        Traits = FaultTraits.Restarts | FaultTraits.NeedsEncryption,
    };

    protected override ImmutableArray<string> Without => EncryptionFlags.All;

    public override Episode PlanEpisode(Chance chance) => Episode.Of(
        this with { Targets = [chance.AnyNode()] },
        chance.Seconds(0.5, 1.5),
        RestartTime) with
    { Behind = RolloutAction.ConfirmCapability };
}
