using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>Runs the rollout under generated Redis commands of all types on any key, checked against a model.</summary>
internal sealed class RedisCommands : Scenario
{
    public override string Name => "redis-commands";

    public override string Summary =>
        "Runs the rollout while clients send generated Redis commands, transactions and scripts. Every reply must be "
        + "one that Redis could give.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => ["D-35", "D-181", "D-182"];

    public override ImmutableArray<Expectation> Expects =>
    [
        new("Commands are linearizable, and have the replies and effects that they have in Redis.", ["redis-model"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) => usual with { Workload = "registers,redis-model" };

    public override void Write(Script script) => script.RollOut(RolloutAction.EnableRaftEnvelope).Grow(1000).RollOut();
}
