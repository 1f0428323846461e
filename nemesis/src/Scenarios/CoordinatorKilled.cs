using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Repeatedly kills the coordinator of cross-group transactions under load, to interrupt them between prepare and
/// commit.
/// </summary>
internal sealed class CoordinatorKilled : Scenario
{
    private const int Kills = 8;

    /// <summary>
    /// The number of kills that are timed to a transaction lock appearing on disk. These kills come first, while the
    /// disk is quick to inspect.
    /// </summary>
    private const int AimedKills = 4;

    public override string Name => "coordinator-killed";

    public override string Summary =>
        "Kills the leader again and again while bank transfers, list appends and DynamoDB transactions span three Raft groups.";

    public override bool NeedsEncryption => false;

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
    [
        new(
            "A transaction over several groups takes effect in all of them or in none.",
            ["bank", "list-append", "dynamodb"]),
    ];

    public override PlanSettings Settle(PlanSettings usual) =>
        usual with
        {
            Groups = usual.Groups ?? 3,
            Workload = "bank,list-append,dynamodb",
            Rate = 900,
            Concurrency = 12 * usual.Nodes,
        };

    public override void Write(Script script)
    {
        script.RollOut(RolloutAction.EnableStorageEnvelope);
        for (var kill = 0; kill < Kills; kill++)
            script.Do(kill < AimedKills ? new KillInCommit() : new Kill(), 0, FaultTarget.Leader).Elect().Grow(20);
    }
}
