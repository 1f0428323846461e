using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Performs the next rollout step with the admin CLI, or by gRPC if there is none, and records the reply.
/// </summary>
internal sealed record OperatorStep : ProbeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "operator-step",
        Group = FaultGroup.Admin,
        Summary =
            $"Takes the next rollout step with {AdminTool.Name}, or by gRPC if there is none. The index in the reply "
            + "must be that of the step's log entry.",
        Traits = FaultTraits.OnlyByName | FaultTraits.MayTakeStep | FaultTraits.NeedsEncryption,
        Proof = FaultProof.None,
    };

    [JsonRequired]
    public string Action { get; init => field = Variant.Check(value, RolloutAction.InOrder[1..]); } =
        RolloutAction.Bootstrap;

    public static Task<CommandResult> RunAsync(
        Prober prober, AdminTool tool, INode node, ImmutableArray<string> command) =>
        tool.RunAsync(
            [.. command, $"--endpoint={node.Admin}", $"--timeout={(int)prober.Timeout.TotalSeconds}s"],
            prober.Scene.Time,
            prober.Stop);

    public override Episode PlanEpisode(Chance chance) =>
        base.PlanEpisode(chance) with { Behind = RolloutAction.ConfirmCapability };

    protected override async Task ProbeAsync(Prober prober)
    {
        await prober.CatchUpAsync();
        var leader = await prober.FindLeaderAsync();
        var change = await KeyChange.PrepareNextAsync(prober, Action, leader);
        if (prober.Scene.Cluster.Abilities.AdminTool is not { } tool)
        {
            prober.RecordUnsupported(
                Probes.ChangeCommand, $"no executable {AdminTool.Name} is beside the node; pass --admin-binary");
            Acknowledge(Probes.AppliedIndex, await change.SendAsync(new(leader.Admin)));
            return;
        }

        var result = await RunAsync(prober, tool, leader, change.Command);
        if (CommandOutput.FindNumber(result, "applied_index") is not { } index)
        {
            prober.Record(leader, Probes.ChangeCommand, CommandOutput.DescribeFailure(result));
            return;
        }

        Acknowledge(Probes.AppliedIndex, index);
        Acknowledge(Probes.ChangeCommand, index);
        if (Action == RolloutAction.EnableStorageEnvelope)
            await RunOtherCommandsAsync(prober, tool, leader, change.Key);

        void Acknowledge(Probe probe, ulong at) =>
            prober.Record(leader, new KeyChangeAcknowledged(probe.Name, change.Kind, change.Key, at));
    }

    /// <summary>
    /// Tests the CLI's <c>probe-node-id</c> and <c>register-writer</c> commands, the latter with a no-op registration
    /// at the leader and a follower.
    /// </summary>
    private static async Task RunOtherCommandsAsync(Prober prober, AdminTool tool, INode leader, uint key)
    {
        var (scene, _, _, stop) = prober;
        var id = FullNodeId.Of(leader.Id);
        var state = await scene.Control.GetSidecarStateAsync(leader, prober.Timeout, stop);
        var epoch = state.WriterRegistryForCaller.GetValueOrDefault(key);
        ImmutableArray<string> register =
            ["register-writer", $"--dek-id={key}", $"--full-node-id={id}", $"--local-epoch={epoch}"];
        var result = await RunAsync(prober, tool, leader, register);
        prober.Record(leader, CommandOutput.FindNumber(result, "applied_index") is { } index
            ? new KeyChangeAcknowledged(Probes.ChangeCommand.Name, EncryptionEntryKind.Registration, key, index)
            : CommandOutput.DescribeFailure(result) with { Probe = Probes.ChangeCommand.Name });

        var follower = scene.Cluster.Nodes.First(node => node != leader);
        result = await RunAsync(prober, tool, follower, register);
        var outcome = await prober.FindLeaderAsync() != leader ? ProbeResult.Inconclusive
            : result.ExitCode == 0 ? ProbeResult.Accepted
            : ProbeResult.Refused;
        prober.Record(
            follower, Probes.CommandAtFollower, CommandOutput.DescribeFailure(result) with { Result = outcome });

        result = await tool.RunAsync(["probe-node-id", $"--full-node-id={id}"], scene.Time, stop);
        prober.Record(leader, Probes.NodeIdCommand, CommandOutput.Find(result, "node_id") is { } printed
            ? new(ProbeResult.Accepted, printed) { Expected = $"0x{FullNodeId.Short(id):x4}" }
            : CommandOutput.DescribeFailure(result));
    }
}
