using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Keys;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>
/// The node is cut off during each start and gets its files back afterwards, so a missing guard does no harm.
/// </summary>
internal sealed record TrialStarts : ProbeFault
{
    private const string RaftCutover = "raft_envelope_cutover_index", KekVariable = "ELASTICKV_KEK_BASE64";

    public override string Name => "trial-starts";

    public override string Group => "keys";

    public override string Summary =>
        "Starts a node with wrong cutovers in its sidecar and, once it has a snapshot after them, with an exhausted "
        + "epoch, a colliding id, an unknown snapshot header and KEKs from the environment. Each refusal must have "
        + "its own reason.";

    public override FaultTraits Traits => FaultTraits.Stops;

    public override bool ForgesFiles => true;

    public override bool NeedsKekFile => true;

    public override string? After => RolloutAction.EnableRaftEnvelope;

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
            await ForgeAsync(Probes.StorageEpochExhausted, sidecar => Exhaust(sidecar, "storage"));
            await ForgeAsync(Probes.RaftEpochExhausted, sidecar => Exhaust(sidecar, "raft"));
            await ForgeAsync(Probes.CutoverUnlikeSnapshot, sidecar => sidecar[RaftCutover] = cutover + 1);
            var twin = CollidingIds.Find(prober.Scene.Cluster.Nodes.First(node => node != prober.Target).Id);
            Record(Probes.CollidingStart, await StartAsync(new StartChange { Id = twin }));
            Record(Probes.UnknownHeader, DiskEdits.SetSnapshotVersion(backup, '9') is { } edited
                ? await StartAsync(new StartChange(), edited)
                : new(ProbeResult.Unsupported, "the node's snapshots have no EKVTHLC header"));

            var kek = prober.Scene.Cluster.Kek;
            var right = await StartAsync(WithVariable(kek));
            if (right.Answer.Contains("no KEK source", StringComparison.Ordinal))
            {
                prober.RecordUnsupported(Probes.KekInEnvironment, $"the node ignores {KekVariable}");
                return;
            }

            Record(Probes.KekInEnvironment, right);
            Record(Probes.WrongKekInEnvironment, await StartAsync(WithVariable(prober.Scene.Cluster.NextKek)));
            Record(Probes.TwoKekSources, await StartAsync(WithVariable(kek) with { Without = [] }));
        }

        private static StartChange WithVariable(ReadOnlyMemory<byte> kek) => new()
        {
            Without = [EncryptionFlags.Kek],
            TrialVariables = [KeyValuePair.Create(KekVariable, Convert.ToBase64String(kek.Span))],
        };

        private static void Exhaust(JsonNode sidecar, string purpose) =>
            sidecar["keys"]![sidecar["active"]![purpose]!.ToString()]!["local_epoch"] = ushort.MaxValue;

        private async Task ForgeAsync(Probe probe, Action<JsonNode> edit) =>
            Record(probe, await StartAsync(new StartChange(), edit: edit));

        private async Task<ProbeAnswered> StartAsync(
            StartChange change, DiskImage? disk = null, Action<JsonNode>? edit = null)
        {
            var (_, _, target, stop) = prober;
            await target.RestoreAsync(disk ?? backup, stop);
            if (edit is not null)
            {
                var sidecar = JsonNode.Parse(await target.ReadSidecarAsync(stop))!;
                edit(sidecar);
                await target.WriteSidecarAsync(Encoding.UTF8.GetBytes(sidecar.ToJsonString()), stop);
            }

            return await target.TryStartAsync(change, prober.Timeout * 2, stop) switch
            {
                { Ready: true } => new(ProbeResult.Accepted, "it started"),
                { Exit: { } exit } => new(ProbeResult.Refused, exit.LastLine ?? "") { ExitCode = exit.ExitCode },
                _ => new(ProbeResult.Inconclusive, "it neither exited nor served"),
            };
        }

        private void Record(Probe probe, ProbeAnswered answer) => prober.Record(prober.Target, probe, answer);
    }
}
