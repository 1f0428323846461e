using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Google.Protobuf;
using Google.Protobuf.Collections;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Queries every node's key state through the admin API, and records the replies for comparison with the log.
/// </summary>
internal sealed record AdminQueries : ProbeFault
{
    internal override FaultDescription Description => new()
    {
        Name = "admin-queries",
        Group = FaultGroup.Admin,
        Summary = "Asks every node for its keys and the leader for a resync, repeats the cutovers, and tries to "
            + "retire a raft key that the log still needs. The replies must agree with the log, and the retirement "
            + "must be refused.",
        Traits = FaultTraits.OnlyByName,
        After = RolloutAction.Bootstrap,
        Proof = new("replies-omit-old-keys"),
    };

    protected override async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        await prober.CatchUpAsync();
        foreach (var node in scene.Cluster.Nodes)
        {
            await RecordAsync(prober, node, async () =>
            {
                var state = await scene.Control.GetSidecarStateAsync(node, prober.Timeout, stop);
                await CompareKeysAsync(prober, node, state.WrappedDeksById);
                return state.Describe(Probes.StateReply);
            });
            var leader = await prober.FindLeaderAsync();
            await RecordAsync(prober, leader, () => ResyncAsync(prober, leader, FullNodeId.Of(node.Id)));
        }

        if (scene.Cluster.Abilities.AdminTool is { } tool)
        {
            await RecordAsync(prober, target, async () =>
            {
                var result = await OperatorStep.RunAsync(prober, tool, target, ["status"]);
                return CommandOutput.ParseStatus(result)
                    ?? (EventData)(CommandOutput.DescribeFailure(result) with { Probe = Probes.StatusCommand.Name });
            });
        }

        await CompareEpochAsync(prober);
        await RetireRaftKeyAsync(prober);
        if (await SidecarKeys.ReadAsync(target, stop) is { StorageCutover: > 0, RaftCutover: > 0 } sidecar)
        {
            await RepeatCutoverAsync(prober, RolloutAction.EnableStorageEnvelope, sidecar.StorageCutover);
            await RepeatCutoverAsync(prober, RolloutAction.EnableRaftEnvelope, sidecar.RaftCutover);
        }
    }

    /// <summary>
    /// Compares a node's reported nonce epoch with the one in its sidecar. Skips epoch 0, which looks the same as an
    /// unimplemented field.
    /// </summary>
    private static async Task CompareEpochAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        var epoch = await ReadEpochAsync();
        if (epoch == 0)
            return;
        var report = await scene.Control.GetCapabilityAsync(target, prober.Timeout, stop);
        var status = scene.Cluster.Abilities.AdminTool is { } tool
            ? CommandOutput.FindNumber(await OperatorStep.RunAsync(prober, tool, target, ["status"]), "local_epoch")
            : null;

        // A concurrent restart or rotation leaves no single right answer.
        if (await ReadEpochAsync() != epoch)
            return;
        Record(Probes.CapabilityEpoch, report.LocalEpoch);
        if (status is { } printed)
            Record(Probes.StatusEpoch, printed);

        void Record(Probe probe, ulong answer) =>
            prober.Record(target, probe, new(ProbeResult.Accepted, $"{answer}") { Expected = $"{epoch}" });

        async Task<int> ReadEpochAsync() => await SidecarKeys.ReadAsync(target, stop) is { } sidecar
            && sidecar.Keys.TryGetValue(sidecar.ActiveStorage, out var key) ? key.LocalEpoch : 0;
    }

    /// <summary>Repeats a completed cutover call, which must return the original index from the sidecar.</summary>
    private static async Task RepeatCutoverAsync(Prober prober, string action, ulong original)
    {
        var (leader, index) = (prober.Target, 0UL);
        var answer = await prober.RepeatAsync(
            async () => await prober.SendAsync(SendAsync, leader = await prober.FindLeaderAsync()),
            reply => reply.Result != ProbeResult.Inconclusive);
        prober.Record(leader, Probes.RepeatedCutover, answer.Result == ProbeResult.Accepted
            ? new(ProbeResult.Accepted, $"{action} at {index}") { Expected = $"{action} at {original}" }
            : answer);

        async Task SendAsync(INode node) =>
            index = await (await KeyChange.PrepareAsync(prober, action, node)).SendAsync(new(node.Admin));
    }

    private static async Task<EventData> ResyncAsync(Prober prober, INode leader, ulong writer)
    {
        var reply = await new EncryptionAdmin(leader.Admin).ResyncSidecarAsync(writer, prober.Timeout, prober.Stop);
        await CompareKeysAsync(prober, leader, reply.WrappedDeksById);
        return reply.Describe(Probes.ResyncReply, writer);
    }

    private static async Task RecordAsync(Prober prober, INode node, Func<Task<EventData>> ask)
    {
        var before = await prober.Scene.Control.GetPositionAsync(node, prober.Timeout, prober.Stop);
        var reply = await ask();
        await prober.CatchUpAsync();
        var after = await prober.Scene.Control.GetPositionAsync(node, prober.Timeout, prober.Stop);
        var until = Math.Max(after.Logged, after.Committed);
        prober.Record(node, reply is KeysReported keys ? keys with { From = before.Applied, Until = until } : reply);
    }

    private static async Task CompareKeysAsync(Prober prober, INode node, MapField<uint, ByteString> reply)
    {
        const string Same = "the bytes in the sidecar";
        if (await SidecarKeys.ReadAsync(node, prober.Stop) is not { } sidecar)
            return;
        var wrong = sidecar.Keys.Keys.FirstOrDefault(id =>
            reply.TryGetValue(id, out var bytes) && !bytes.Span.SequenceEqual(sidecar.Keys[id].Wrapped.Span));
        var answer = wrong == 0 ? Same : $"other bytes for key {wrong}";
        prober.Record(node, Probes.WrappedKeys, new(ProbeResult.Accepted, answer) { Expected = Same });
    }

    /// <summary>
    /// Tries to retire the active and previous Raft keys while the log still needs them. Does nothing once a snapshot
    /// covers the start of log encryption.
    /// </summary>
    private static async Task RetireRaftKeyAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        if (await SidecarKeys.ReadAsync(target, stop) is not { RaftCutover: > 0 } sidecar
            || (await scene.Control.GetPositionAsync(target, prober.Timeout, stop)).Snapshot >= sidecar.RaftCutover)
        {
            return;
        }

        await RetireAsync(Probes.ActiveRaftKey, sidecar.ActiveRaft);
        var former = sidecar.Keys.FirstOrDefault(
            key => key.Value.Purpose == KeyPurpose.Raft && key.Key != sidecar.ActiveRaft).Key;
        if (former != 0)
            await RetireAsync(Probes.RaftKeyInUse, former);

        Task RetireAsync(Probe probe, uint key) =>
            prober.CallAsync(probe, leader => scene.Control.RetireAsync(leader, key, prober.Timeout, stop));
    }
}
