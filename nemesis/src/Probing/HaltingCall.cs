using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;
using Elastickv.Proto;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Sends one admin call that would halt every replica if committed (H-04, H-05). If it is accepted, nothing later can
/// be tested.
/// </summary>
internal sealed record HaltingCall : ProbeFault, IHasWays
{
    private static readonly ImmutableArray<Probe> Calls =
        [Probes.OtherBytes, Probes.StaleEpoch, Probes.CollidingWriter, Probes.UnusableKey, Probes.LateBootstrap];

    public static ImmutableArray<string> Ways { get; } = [.. Calls.Select(call => call.Name)];

    internal override FaultDescription Description => new()
    {
        Name = "halting-call",
        Group = FaultGroup.Admin,
        Summary = "Sends one admin call that would halt every replica if it reached the log. The leader must keep it "
            + "out.",
        Traits = FaultTraits.OnlyByName | (Way == Probes.StaleEpoch.Name ? FaultTraits.Restarts : FaultTraits.None)
            | FaultTraits.NeedsKekFile,
        After = RolloutAction.RotateStorage,
        Proof = new("halting-calls-proposed"),
    };

    [JsonRequired]
    public string Way { get; init => field = Variant.Check(value, Ways); } = Ways[0];

    ImmutableArray<string> IHasWays.Ways => Ways;

    protected override async Task ProbeAsync(Prober prober)
    {
        var (scene, _, target, stop) = prober;
        var probe = Calls[Ways.IndexOf(Way)];
        if (probe == Probes.StaleEpoch && !await UsedEpochs.LeaveFirstEpochAsync(scene, target, stop))
            throw new TimeoutException($"{target.Id} did not register a new epoch");
        await prober.CatchUpAsync();
        var leader = await prober.FindLeaderAsync();
        var state = await scene.Control.GetSidecarStateAsync(leader, prober.Timeout, stop);
        var lastExit = leader.LastExit;
        var answer = await prober.SendAsync(node => SendAsync(prober, probe, node, state), leader);
        if (answer.Result == ProbeResult.Inconclusive
            && await prober.RepeatAsync(
                () => Task.FromResult(!ReferenceEquals(lastExit, leader.LastExit)), ended => ended))
        {
            answer = new(ProbeResult.Accepted, "the leader exited");
        }

        prober.Record(leader, probe, probe == Probes.LateBootstrap ? AllowRepeat(answer) : answer);
    }

    /// <summary>Does nothing, because the node supervisor handles halted nodes.</summary>
    protected override Task<string?> RepairAsync(FaultScene scene, string node, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    /// <summary>Adjusts the result of a repeated bootstrap so that both rejection and a no-op success pass.</summary>
    internal static ProbeAnswered AllowRepeat(ProbeAnswered answer) => answer.Result == ProbeResult.Refused
        ? answer with { Result = ProbeResult.Accepted }
        : answer with { Expected = Prober.Classify(null).Answer };

    private static Task SendAsync(Prober prober, Probe probe, INode leader, SidecarStateReport state)
    {
        const uint FreshId = 9_001;
        var (scene, _, target, stop) = prober;
        var admin = new EncryptionAdmin(leader.Admin);
        var self = new WriterRegistryEntry { FullNodeId = FullNodeId.Of(leader.Id) };
        if (probe == Probes.LateBootstrap)
            return prober.SendStepAsync(RolloutAction.Bootstrap, leader);
        if (probe == Probes.OtherBytes)
        {
            var (storage, raft) =
                (scene.Cluster.CreateKey(state.ActiveStorageId), scene.Cluster.CreateKey(state.ActiveRaftId));
            return admin.BootstrapAsync(storage, raft, [self], prober.Timeout, stop);
        }

        if (probe == Probes.UnusableKey)
        {
            self.LocalEpoch = state.WriterRegistryForCaller.GetValueOrDefault(state.ActiveStorageId);
            var key = new DataKey(FreshId, RandomNumberGenerator.GetBytes(KeyWrap.WrappedSize));
            return admin.RotateAsync(RotateDEKRequest.Types.Purpose.Storage, key, self, prober.Timeout, stop);
        }

        // The bootstrap has given every founder a row under the first key.
        var (id, writer) = probe == Probes.StaleEpoch
            ? (state.ActiveStorageId, FullNodeId.Of(target.Id))
            : (state.WrappedDeksById.Keys.Min(), self.FullNodeId ^ (1 << 16));
        return admin.RegisterWriterAsync(id, new() { FullNodeId = writer }, prober.Timeout, stop);
    }
}
