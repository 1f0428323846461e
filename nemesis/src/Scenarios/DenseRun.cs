using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Sends conflicting requests at the maximum rate during the rollout and a restart. With one Raft group, the run also
/// includes a snapshot.
/// </summary>
/// <param name="seconds">How long the load lasts, apart from the restart.</param>
internal sealed class DenseRun(string name, string subject, string workloads, int nodes, int? groups, int seconds)
    : Scenario
{
    private const string Redis = "redis-model", Aws = "dynamodb-model,sqs-model,s3-model";

    public static ImmutableArray<Scenario> All { get; } =
    [
        new DenseRun("dense-redis", "Redis requests to one node", Redis, nodes: 1, groups: null, seconds: 20),
        new DenseRun("dense-aws", "DynamoDB, SQS and S3 requests to one node", Aws, nodes: 1, groups: null, seconds: 20),
        new DenseRun("dense-cluster", "requests to three nodes", $"{Redis},{Aws}", nodes: 3, groups: null, seconds: 16),
        new DenseRun("dense-groups", "Redis requests to three Raft groups", Redis, nodes: 3, groups: 3, seconds: 16),
    ];

    public override string Name => name;

    public override string Summary =>
        $"Sends colliding {subject} as fast as possible, through the rollout"
        + $"{(groups is null ? ", a snapshot" : "")} and a restart.";

    public override bool NeedsEncryption => false;

    /// <summary>
    /// The number of seeds that the CI gate runs. A single node has the highest throughput, so it gets four, or five
    /// with the AWS workloads. Larger clusters get one.
    /// </summary>
    public override int Variants => (nodes, workloads) switch
    {
        (1, Aws) => 5,
        (1, _) => 4,
        _ => 1,
    };

    public override ImmutableArray<string> Ids => [];

    public override ImmutableArray<Expectation> Expects =>
        [new("Concurrent requests have the replies and effects of some order.", [.. workloads.Split(',')])];

    /// <summary>
    /// Configures the maximum load and the node's default election timeout, since a short one fails when the CPUs are
    /// saturated.
    /// </summary>
    public override PlanSettings Settle(PlanSettings usual) => (usual with
    {
        Nodes = nodes,
        Groups = groups is null ? usual.Groups : usual.Groups ?? groups,
        Workload = workloads,
        ElectionTimeout = null,
    }).MakeDense();

    public override void Write(Script script)
    {
        var length = script.Seed > 1 && script.Seed <= (ulong)Variants ? 2 * seconds : seconds;
        var last = groups is null ? RolloutAction.RotateRaft : RolloutAction.RotateStorage;
        var steps = RolloutAction.InOrder[..(RolloutAction.InOrder.IndexOf(last) + 1)];
        foreach (var step in steps)
            script.Pause(Math.Round(length * 0.6 / steps.Length, 1)).RollOut(step);

        // A plan waits for the first group's log, and with several groups most writes go to another.
        if (groups is null)
            script.WaitForSnapshot();
        script.Do(new Kill(), 0, FaultTarget.Leader).Elect().Grow(10).Rest(Math.Round(length * 0.4));
    }
}
