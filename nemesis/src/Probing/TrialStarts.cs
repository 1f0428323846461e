using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// Tests startup validation with invalid sidecars, snapshots and KEK settings. The node is isolated and its files are
/// restored afterwards, so a wrongly accepted start is harmless.
/// </summary>
internal sealed record TrialStarts : ProbeFault
{
    private const string RaftCutover = "raft_envelope_cutover_index";

    internal override FaultDescription Description => new()
    {
        Name = "trial-starts",
        Group = FaultGroup.Keys,
        Summary = "Starts a node with wrong cutovers in its sidecar and, once it has a snapshot after them, with an "
            + "exhausted epoch, invalid sidecar fields, a compacted gap, a colliding id, an unknown snapshot header, "
            + "KEKs from the environment and malformed KEK URIs. Each refusal must have its own reason.",
        Traits = FaultTraits.Stops | FaultTraits.OnlyByName | FaultTraits.ForgesFiles | FaultTraits.NeedsKekFile,
        After = RolloutAction.EnableRaftEnvelope,
        Proof = new("epoch-wraps"),
    };

    protected override Task ProbeAsync(Prober prober) => prober.WithoutClientsAsync(async () =>
    {
        var (scene, _, target, stop) = prober;
        await prober.CatchUpAsync();
        await scene.Sidecars.SettleAsync(target, stop);
        var snapshot = (await scene.Control.GetPositionAsync(target, prober.Timeout, stop)).Snapshot;
        if (await SidecarKeys.ReadAsync(target, stop) is not { RaftCutover: > 0 and var cutover })
            throw new TimeoutException($"{target.Id} has no raft cutover");
        await scene.Keeper.TakeDownAsync(target, grace: null, stop);
        var backup = await target.CaptureAsync($"backup-{target.Id}-{scene.Time.GetTimestamp()}", stop);
        await scene.Cluster.Network.SetIsolatedAsync(target.Id, isIsolated: true, CancellationToken.None);
        try
        {
            var trials = new Trials(prober, backup);
            await (snapshot >= cutover ? trials.AfterSnapshotAsync(cutover) : trials.AgainstLogAsync(cutover));
        }
        finally
        {
            await target.RestoreAsync(backup, CancellationToken.None);
            await scene.Cluster.Network.SetIsolatedAsync(target.Id, isIsolated: false, CancellationToken.None);
            await target.DiscardCaptureAsync(backup.Label, CancellationToken.None);
        }
    });

    private sealed class Trials(Prober prober, DiskImage backup)
    {
        public async Task AgainstLogAsync(ulong cutover)
        {
            await ForgeAsync(Probes.RaftCutoverUnset, sidecar => sidecar[RaftCutover] = 0);
            await ForgeAsync(Probes.RaftCutoverTooHigh, sidecar => sidecar[RaftCutover] = cutover + 1_000_000);
            await ForgeAsync(Probes.StorageCutoverUnset, sidecar =>
                (sidecar["storage_envelope_active"], sidecar["storage_envelope_cutover_index"]) = (false, 0));
        }

        public async Task AfterSnapshotAsync(ulong cutover)
        {
            await ForgeAsync(
                Probes.StorageEpochExhausted, SidecarEdits.SetEpoch(SidecarEdits.Storage, ushort.MaxValue));
            await ForgeAsync(Probes.RaftEpochExhausted, SidecarEdits.SetEpoch(SidecarEdits.Raft, ushort.MaxValue));
            await ForgeAsync(Probes.CutoverUnlikeSnapshot, sidecar => sidecar[RaftCutover] = cutover + 1);
            await ForgeAsync(SidecarProbes.CompactedGap, sidecar => sidecar["raft_applied_index"] = cutover - 1);
            await ForgeFieldsAsync();
            var twin = CollidingIds.Find(prober.Scene.Cluster.Nodes.First(node => node != prober.Target).Id);
            await TryAsync(Probes.CollidingStart, new StartChange { Id = twin });
            if (DiskEdits.SetSnapshotVersion(RenamedFiles.Recognize(backup), '9') is { } edited)
                await TryAsync(Probes.UnknownHeader, new StartChange(), edited);
            else
                prober.RecordUnsupported(Probes.UnknownHeader, "the node's snapshots have no EKVTHLC header");
            await PassKeksAsync();
            if (prober.Scene.Cluster.Abilities.TakesKekUri)
                await PassUrisAsync();
            else
                prober.RecordUnsupported(KekUriProbes.WithFile, "the node has no --kekUri");
        }

        private static StartChange WithVariable(ReadOnlyMemory<byte> kek) => new()
        {
            Without = [Flags.KekFile],
            TrialVariables = [KeyValuePair.Create(Variables.Kek, Convert.ToBase64String(kek.Span))],
        };

        private static StartChange WithUri(StartChange change, string uri) => change with
        {
            Arguments = [$"--{Flags.KekUri}", uri],
            TrialVariables = [.. change.TrialVariables, .. KeyServiceHost.NoServiceVariables],
        };

        private static JsonNode AddKey(JsonNode sidecar, string id) =>
            sidecar["keys"]![id] = SidecarEdits.FindActive(sidecar, SidecarEdits.Storage)!.DeepClone();

        private async Task ForgeFieldsAsync()
        {
            await ForgeAsync(SidecarProbes.NoVersion, sidecar => sidecar.AsObject().Remove("version"));
            await ForgeAsync(SidecarProbes.ZeroId, sidecar => AddKey(sidecar, "0"));
            await ForgeAsync(SidecarProbes.TextId, sidecar => AddKey(sidecar, "one"));
            await ForgeAsync(SidecarProbes.WideEpoch, SidecarEdits.SetEpoch(SidecarEdits.Raft, 1 << 16));
            await ForgeAsync(SidecarProbes.NoRaftKey, SidecarEdits.UnsetRaftKey);
            await ForgeAsync(SidecarProbes.WrongPurpose, sidecar =>
                sidecar["active"]!["storage"] = sidecar["active"]!["raft"]!.DeepClone());
            await ForgeAsync(SidecarProbes.FormerKey, sidecar =>
                AddKey(sidecar, "9001")["wrapped"] = Convert.ToBase64String(new byte[KeyWrap.WrappedSize]));
        }

        private async Task PassKeksAsync()
        {
            var kek = prober.Scene.Cluster.Kek;
            await prober.Target.RestoreAsync(backup, prober.Stop);
            var right = await StartAsync(WithVariable(kek));
            if (right.Answer.Contains(LogLines.NoKek, StringComparison.Ordinal))
            {
                prober.RecordUnsupported(Probes.KekInEnvironment, $"the node ignores {Variables.Kek}");
                return;
            }

            prober.Record(prober.Target, Probes.KekInEnvironment, right);
            await TryAsync(Probes.WrongKekInEnvironment, WithVariable(prober.Scene.Cluster.NextKek));
            await TryAsync(Probes.ShortKekInEnvironment, WithVariable(kek[1..]));
            await TryAsync(Probes.TwoKekSources, WithVariable(kek) with { Without = [] });
        }

        private async Task PassUrisAsync()
        {
            const string WellFormed = "vault-transit://transit/elastickv";
            await TryAsync(KekUriProbes.WithFile, WithUri(new StartChange(), WellFormed));
            await TryAsync(KekUriProbes.WithVariable, WithUri(WithVariable(prober.Scene.Cluster.Kek), WellFormed));
            foreach (var (uri, probe) in KekUriProbes.Malformed)
                await TryAsync(probe, WithUri(new StartChange { Without = [Flags.KekFile] }, uri));
        }

        private Task ForgeAsync(Probe probe, Action<JsonNode> edit) => TryAsync(probe, new StartChange(), edit: edit);

        private async Task TryAsync(
            Probe probe, StartChange change, DiskImage? disk = null, Action<JsonNode>? edit = null)
        {
            const string Same = "the same bytes";
            var (_, _, target, stop) = prober;
            await target.RestoreAsync(disk ?? backup, stop);
            var before = await target.ReadSidecarAsync(stop);
            if (edit is not null)
                await target.WriteSidecarAsync(before = SidecarEdits.Apply(before!, edit), stop);
            var answer = await StartAsync(change);
            prober.Record(target, probe, answer);
            if (answer.Result != ProbeResult.Refused || probe.MayBePreempted)
                return;
            var after = await target.ReadSidecarAsync(stop);
            var found = after.AsSpan().SequenceEqual(before) ? Same : $"other bytes, after {probe.Name}";
            prober.Record(target, SidecarProbes.Unchanged, new(ProbeResult.Accepted, found) { Expected = Same });
        }

        private async Task<ProbeAnswered> StartAsync(StartChange change) =>
            await prober.Target.TryStartAsync(change, prober.Timeout * 2, prober.Stop) switch
            {
                { Ready: true } => new(ProbeResult.Accepted, "it started"),
                { Exit: { } exit } => new(ProbeResult.Refused, exit.LastLine ?? "") { ExitCode = exit.ExitCode },
                _ => new(ProbeResult.Inconclusive, "it neither exited nor served"),
            };
    }
}
