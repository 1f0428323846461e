using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.RawKv;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;
using NUnit.Framework.Constraints;

namespace Elastickv.Node.Tests.Hosting;

/// <summary>A single node meets a damaged sidecar, an odd entry or a limit, and refuses or keeps encrypting.</summary>
public sealed class LoneNodeFaultTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly ulong Self = NodeIdentity.Of("n1").FullId;

    private TestCluster _cluster = null!;
    private RolloutClient _rollout = null!;
    private RpcClient _rpc = null!;

    private string SidecarPath => _cluster.SidecarPath(0);

    [SetUp]
    public void Create()
    {
        _cluster = new TestCluster(1) { IsCapable = true };
        _rollout = new RolloutClient(_cluster);
        _rpc = new RpcClient();
    }

    [TearDown]
    public async Task Stop()
    {
        _rpc.Dispose();
        _rollout.Dispose();
        await _cluster.DisposeAsync();
    }

    [Test]
    public async Task A_sole_voter_is_registered_when_its_start_returns()
    {
        await EncryptAsync();
        await RestartAsync();

        Assert.That(WriterRegistry.All(_cluster[0].Rows).Select(row => row.LastSeenEpoch), Is.EqualTo((int[])[1, 1]));
    }

    [TestCase(Purpose.Storage)]
    [TestCase(Purpose.Raft)]
    public async Task A_rotation_cures_an_exhausted_epoch(Purpose purpose)
    {
        await EncryptAsync();
        await RestartAsync(sidecar => WithEpoch(sidecar, purpose, ushort.MaxValue - 1));

        await _rollout.RotateAsync(purpose, 3);
        await _cluster.SetAsync("cured", "1");
        Assert.That(_cluster[0].Cipher!.PinnedEpoch(purpose), Is.EqualTo(1));
        await RestartAsync();

        Assert.That(_cluster[0].Cipher!.PinnedEpoch(purpose), Is.EqualTo(2));
        Assert.That(_cluster[0].Groups[0].Engine.Store.Get("!redis|str|cured"u8, 0), Is.Not.Null);
    }

    [Test]
    public async Task The_stand_in_rotates_at_its_start_with_a_raft_epoch_that_it_does_not_use()
    {
        _cluster.Adjust = options => options with { Profile = NodeProfile.Upstream };
        await BootstrapAsync();
        _cluster.Adjust = options => options with { Profile = NodeProfile.Upstream, RotatesOnStartup = true };

        await RestartAsync(sidecar => WithEpoch(sidecar, Purpose.Raft, 7)).WaitAsync(Timeout);

        Assert.That(_rollout.Sidecar(0).ActiveRaft, Is.EqualTo(4));
    }

    [Test]
    public async Task Raw_requests_are_served_after_the_startup_rotation()
    {
        await EncryptAsync();
        _cluster.Adjust = options => options with { RotatesOnStartup = true };
        await RestartAsync();

        Assert.That((await ScanAsync("a", "z")).Kv, Is.Empty);
        Assert.That(_rollout.Sidecar(0).ActiveStorage, Is.EqualTo(3));
    }

    [Test]
    public async Task A_halt_during_the_startup_rotation_ends_the_start()
    {
        await BootstrapAsync();
        _cluster.Adjust = options => options with { RotatesOnStartup = true };
        _cluster.Seams = NodeSeams.Correct with
        {
            Start = new StartSteps { BeforeReplay = _ => Directory.CreateDirectory($"{SidecarPath}.tmp/x") },
        };

        await Assert.ThatAsync(() => RestartAsync().WaitAsync(Timeout), Throws.TypeOf<EngineStoppedException>());
    }

    [Test]
    public async Task A_key_change_that_halts_on_a_blocked_sidecar_takes_effect_after_the_repair()
    {
        await EncryptAsync();
        Directory.CreateDirectory($"{SidecarPath}.tmp/x");
        _rollout.OnlyAt = 0;
        await _rollout.RotateAsync(Purpose.Storage, 3);
        await Assert.ThatAsync(() => _cluster[0].Ended.WaitAsync(Timeout), Throws.TypeOf<EngineStoppedException>());

        Directory.Delete($"{SidecarPath}.tmp", recursive: true);
        await RestartAsync();

        Assert.That(_rollout.Sidecar(0).Keys.Keys, Is.EqualTo((uint[])[1, 2, 3]));
    }

    [Test]
    public async Task A_sidecar_without_its_active_storage_key_is_refused()
    {
        await EncryptAsync();

        await Assert.ThatAsync(
            () => RestartAsync(sidecar => sidecar with { ActiveStorage = 0 }),
            Throws.TypeOf<EncryptionException>().With.Message.Contains("active.storage=0"));
    }

    [Test]
    public async Task A_raft_cutover_before_its_marker_is_refused()
    {
        await EncryptAsync();

        await Assert.ThatAsync(
            () => RestartAsync(file => file with { RaftEnvelopeCutoverIndex = file.RaftEnvelopeCutoverIndex - 1 }),
            Throws.TypeOf<RefusalException>().With.Message.Contains("contradicts the cutover"));
    }

    [Test]
    public async Task A_removed_sidecar_admits_neither_a_second_bootstrap_nor_an_unchecked_member()
    {
        await BootstrapAsync();
        File.Delete(SidecarPath);

        var missing = new ReusableConstraint(Throws.TypeOf<RpcException>().With.Message.Contains("does not exist"));
        await Assert.ThatAsync(() => BootstrapOnceAsync(), missing);
        await Assert.ThatAsync(() => AddLearnerAsync(_cluster.Address(0), "n2"), missing);
    }

    [Test]
    public async Task An_old_sidecar_does_not_free_a_key_id()
    {
        await BootstrapAsync();
        var old = _rollout.Sidecar(0);
        await _rollout.RotateAsync(Purpose.Storage, 3);
        new SidecarFile(SidecarPath).Write(old);

        await Assert.ThatAsync(
            () => RotateOnceAsync(3, Wrap(0xff)), Throws.TypeOf<RpcException>().With.Message.Contains("older than"));
    }

    [Test]
    public async Task A_rotation_to_the_bytes_of_another_key_is_refused()
    {
        await BootstrapAsync();

        await Assert.ThatAsync(
            () => RotateOnceAsync(3, ByteString.CopyFrom(_rollout.Sidecar(0).Keys[2].Wrapped.AsSpan())),
            Throws.TypeOf<RpcException>().With.Message.Contains("the one of key_id 2"));
    }

    [Test]
    public async Task An_old_key_that_an_unchecked_rotation_activates_gets_the_current_epoch()
    {
        _cluster.Seams = DefectCatalogue.Plant(["U-38", "U-56"]);
        await BootstrapAsync();
        await _rollout.RotateAsync(Purpose.Storage, 3);
        await RestartAsync();

        await _rollout.RotateAsync(Purpose.Storage, 1);
        await RestartAsync();

        Assert.That(_rollout.Sidecar(0).Keys[1].LocalEpoch, Is.EqualTo(2));
    }

    [Test]
    public async Task A_cutover_before_the_bootstrap_halts_the_node()
    {
        await _cluster.StartAllAsync();
        var marker = new RotationEntry(RotationSubtag.EnableStorageEnvelope, 1, 1, [], new Registration(1, Self, 0));

        await Assert.ThatAsync(
            () => _cluster[0].Consensus.ProposeAsync(marker.Encode(), ProposalKind.Admin, CancellationToken.None),
            Throws.TypeOf<NotLeaderException>());
        await Assert.ThatAsync(() => _cluster[0].Ended, Throws.Exception.With.Message.Contains("not bootstrapped"));
    }

    [Test]
    public async Task A_bootstrap_is_refused_if_a_member_of_another_group_shares_a_node_id()
    {
        var second = $"127.0.0.1:{FreePorts.Take(1)[0]}";
        _cluster.Adjust = options => options with
        {
            Groups = [new(1, options.Address, options.BootstrapMembers), new(2, second, [new("n1", second, false)])],
        };
        await _cluster.StartAllAsync();
        await TestCluster.UntilAsync(() => _cluster[0].Groups[1].Consensus.Status.IsLeader, "a second leader");
        var twin = Enumerable.Range(0, int.MaxValue).Select(n => $"m{n}")
            .First(id => NodeIdentity.Of(id).Id16 == (ushort)Self);
        await AddLearnerAsync(second, twin);

        await Assert.ThatAsync(
            () => BootstrapOnceAsync(), Throws.TypeOf<RpcException>().With.Message.Contains("same 16-bit node_id"));
    }

    [Test]
    public async Task A_damaged_row_fails_only_the_scans_that_may_include_it()
    {
        await EncryptAsync();
        await _cluster.StopAsync(0);
        using (var rows = RowStore.Open(Path.Combine(_cluster.Options(0).DataDirectory, "fsm.db")))
        using (var batch = rows.BeginBatch())
        {
            batch.Put(RowKey.Encode(RawCommands.RowOf("b1"u8), 1), [2, .. new byte[50]]);
            batch.Commit();
        }

        await _cluster.StartAllAsync();

        Assert.That((await ScanAsync("a", "az")).Kv, Is.Empty);
        await Assert.ThatAsync(() => ScanAsync("b", "bz"), Throws.TypeOf<RpcException>());
    }

    private static Sidecar WithEpoch(Sidecar sidecar, Purpose purpose, ushort epoch) =>
        sidecar.WithKey(sidecar.Active(purpose), sidecar.Keys[sidecar.Active(purpose)] with { LocalEpoch = epoch });

    private async Task BootstrapAsync()
    {
        await _cluster.StartAllAsync();
        await _rollout.BootstrapAsync(1, 2);
    }

    private async Task EncryptAsync()
    {
        await BootstrapAsync();
        await _rollout.EnableStorageAsync();
        await _rollout.EnableRaftAsync();
    }

    private async Task RestartAsync(Func<Sidecar, Sidecar>? edit = null)
    {
        await _cluster.StopAsync(0);
        if (edit is not null)
            new SidecarFile(SidecarPath).Write(edit(_rollout.Sidecar(0)));
        await _cluster.StartAllAsync();
    }

    private ByteString Wrap(byte every) =>
        ByteString.CopyFrom(KekFile.Load(_cluster.KekFile()).Wrap([.. Enumerable.Repeat(every, DataKey.Size)]));

    private Task<BootstrapEncryptionResponse> BootstrapOnceAsync()
    {
        var request = new BootstrapEncryptionRequest
        {
            StorageDekId = 1,
            RaftDekId = 2,
            WrappedStorageDek = Wrap(0),
            WrappedRaftDek = Wrap(0xff),
            WriterBatch = { new WriterRegistryEntry { FullNodeId = Self } },
        };
        return CallAsync((calls, options) =>
            new EncryptionAdmin.EncryptionAdminClient(calls).BootstrapEncryptionAsync(request, options));
    }

    private Task<RotateDEKResponse> RotateOnceAsync(uint id, ByteString wrapped)
    {
        var request = new RotateDEKRequest
        {
            Purpose = RotateDEKRequest.Types.Purpose.Storage,
            NewDekId = id,
            WrappedNewDek = wrapped,
            ProposerNodeId = Self,
        };
        return CallAsync((calls, options) =>
            new EncryptionAdmin.EncryptionAdminClient(calls).RotateDEKAsync(request, options));
    }

    private async Task AddLearnerAsync(string group, string id) => await CallAsync(
        (calls, options) =>
            new RaftAdmin.RaftAdminClient(calls).AddLearnerAsync(new() { Id = id, Address = "127.0.0.1:1" }, options),
        group);

    private Task<RawScanAtResponse> ScanAsync(string start, string end) => CallAsync((calls, options) =>
        new RawKV.RawKVClient(calls).RawScanAtAsync(
            new() { StartKey = ByteString.CopyFromUtf8(start), EndKey = ByteString.CopyFromUtf8(end), Limit = 9 },
            options));

    private Task<T> CallAsync<T>(
        Func<Grpc.Core.CallInvoker, Grpc.Core.CallOptions, Grpc.Core.AsyncUnaryCall<T>> call, string? address = null) =>
        _rpc.CallAsync(address ?? _cluster.Address(0), call, Timeout, CancellationToken.None);
}
