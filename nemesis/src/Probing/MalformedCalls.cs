using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Clusters.Keys;
using Elastickv.Proto;
using Purpose = Elastickv.Proto.RotateDEKRequest.Types.Purpose;

namespace Elastickv.Jepsen.Nemesis.Probing;

/// <summary>Sends each mutating call of EncryptionAdmin with one invalid field at a time.</summary>
internal sealed class MalformedCalls(Prober prober)
{
    private const uint Bit16 = 1 << 16;
    private const int MaxWrappedSize = 4096;

    public async Task SendAsync()
    {
        var (storage, raft) = (prober.Scene.Cluster.CreateKey(1), prober.Scene.Cluster.CreateKey(2));
        var (zero, empty) = (storage with { Id = 0 }, storage with { Wrapped = default });
        var writer = new WriterRegistryEntry { FullNodeId = FullNodeId.Of(prober.Target.Id) };
        var (nobody, wide) = (new WriterRegistryEntry(), new WriterRegistryEntry(writer) { LocalEpoch = Bit16 });
        var twin = new WriterRegistryEntry { FullNodeId = writer.FullNodeId ^ Bit16 };

        await BootstrapAsync(Probes.EqualIds, storage, raft with { Id = storage.Id }, writer);
        await BootstrapAsync(Probes.ZeroId, storage, raft with { Id = 0 }, writer);
        await BootstrapAsync(FieldProbes.ZeroStorageId, zero, raft, writer);
        await BootstrapAsync(FieldProbes.NoStorageKey, empty, raft, writer);
        await BootstrapAsync(FieldProbes.LongRaftKey, storage, new(raft.Id, new byte[MaxWrappedSize + 1]), writer);
        await BootstrapAsync(FieldProbes.NoWriters, storage, raft);
        await BootstrapAsync(FieldProbes.WriterTwice, storage, raft, writer, writer);
        await BootstrapAsync(Probes.CollidingWriters, storage, raft, writer, twin);
        await BootstrapAsync(FieldProbes.ZeroFounder, storage, raft, nobody);
        await BootstrapAsync(FieldProbes.WideFounder, storage, raft, wide);

        await RotateAsync(FieldProbes.NoPurpose, storage, writer, Purpose.Unspecified);
        await RotateAsync(FieldProbes.ZeroNewId, zero, writer);
        await RotateAsync(FieldProbes.NoNewKey, empty, writer);
        await RotateAsync(FieldProbes.ZeroRotator, storage, nobody);
        await RotateAsync(FieldProbes.WideRotator, storage, wide);

        await RegisterAsync(FieldProbes.ZeroWriterKey, zero, writer);
        await RegisterAsync(FieldProbes.ZeroWriter, storage, nobody);
        await RegisterAsync(Probes.WideEpoch, storage, wide);

        await CutOverAsync(FieldProbes.ZeroStorageProposer, FieldProbes.ZeroRaftProposer, nobody);
        await CutOverAsync(FieldProbes.WideStorageProposer, FieldProbes.WideRaftProposer, wide);
    }

    private Task BootstrapAsync(Probe probe, DataKey storage, DataKey raft, params WriterRegistryEntry[] writers) =>
        CallAsync(probe, admin => admin.BootstrapAsync(storage, raft, writers, prober.Timeout, prober.Stop));

    private Task RotateAsync(Probe probe, DataKey key, WriterRegistryEntry writer, Purpose purpose = Purpose.Storage) =>
        CallAsync(probe, admin => admin.RotateAsync(purpose, key, writer, prober.Timeout, prober.Stop));

    private Task RegisterAsync(Probe probe, DataKey key, WriterRegistryEntry writer) =>
        CallAsync(probe, admin => admin.RegisterWriterAsync(key.Id, writer, prober.Timeout, prober.Stop));

    private async Task CutOverAsync(Probe storage, Probe raft, WriterRegistryEntry proposer)
    {
        await CallAsync(storage, admin => admin.EnableStorageEnvelopeAsync(proposer, prober.Timeout, prober.Stop));
        await CallAsync(raft, admin => admin.EnableRaftEnvelopeAsync(proposer, prober.Timeout, prober.Stop));
    }

    private async Task CallAsync(Probe probe, Func<EncryptionAdmin, Task> send) =>
        await prober.CallAsync(probe, leader => send(new EncryptionAdmin(leader.Admin)));
}
