using Elastickv.Node.Admin.Client;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Hosting.Upstream;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Writers;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Hosting.Upstream;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Node.Wal;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Defects.Upstream;

/// <summary>Each bug shows on its trigger, with the recorded text, and not without it.</summary>
public sealed class UpstreamNodeDefectsTests
{
    private TestCluster _cluster = null!;
    private RolloutClient _rollout = null!;
    private MembershipClient _members = null!;

    [TearDown]
    public async Task Stop()
    {
        _rollout.Dispose();
        _members.Dispose();
        await _cluster.DisposeAsync();
    }

    [TestCase("U-05", 1)]
    [TestCase("U-05,U-16", 2)]
    public async Task A_refusal_raises_the_epoch_only_with_that_bug(string defects, int epoch)
    {
        await BootstrapAsync(defects);
        await _cluster.SetAsync("k", "v");
        await RestartAsync();
        var older = _rollout.Sidecar(0);
        await _rollout.EnableStorageAsync();
        await _cluster.SetAsync("k", "w");
        new SidecarFile(_cluster.SidecarPath(0)).Write(older);

        Assert.That(await RefusalAsync(), Does.Contain("publication is incomplete"));
        Assert.That(_rollout.Sidecar(0).Keys[1].LocalEpoch, Is.EqualTo(epoch));
    }

    [Test]
    public async Task Restart_is_refused_without_a_write_since_the_bootstrap()
    {
        await BootstrapAsync("U-05");

        Assert.That(await RefusalAsync(), Is.EqualTo(Recordings.ExitLine("restarts-without-writes-after-bootstrap")));
    }

    [Test]
    public async Task A_bootstrap_whose_commit_was_not_recorded_resets_the_epoch_after_the_start()
    {
        await BootstrapAsync("U-05");
        var before = _rollout.Sidecar(0).RaftAppliedIndex - 1;
        var start = _cluster.Seams.Start with
        {
            Log = (log, _) => log with { HardState = log.HardState with { Commit = before } },
        };
        _cluster.Seams = _cluster.Seams with { Start = start };

        await RestartAsync();
        await _cluster.SetAsync("k", "v");

        Assert.That(_cluster[0].Cipher!.PinnedEpoch(Purpose.Storage), Is.EqualTo(1));
        Assert.That(_rollout.Sidecar(0).Keys[1].LocalEpoch, Is.Zero);
    }

    [Test]
    public async Task The_log_records_a_commit_only_with_the_next_entry()
    {
        await BootstrapAsync("U-05");

        var log = LiveWalReader.Read(Path.Combine(_cluster.Options(0).DataDirectory, "wal"));

        Assert.That(log.HardState.Commit, Is.LessThan(log.Entries[^1].Index));
    }

    [Test]
    public async Task No_registration_is_due_before_the_cutover()
    {
        await BootstrapAsync("U-27");
        await RestartAsync();
        await _cluster.SetAsync("k", "v");

        Assert.That(_cluster[0].Cipher!.MissingRegistrations(), Is.Empty);
        Assert.That(_rollout.Registered("n1", 1), Is.Zero);
    }

    [Test]
    public async Task Third_restart_without_a_write_is_refused_after_the_cutover()
    {
        await BootstrapAsync("U-05");
        await _cluster.SetAsync("k", "v");
        await _rollout.EnableStorageAsync();
        for (var epoch = 1U; epoch <= 2; epoch++)
        {
            await RestartAsync();
            await TestCluster.UntilAsync(() => _rollout.Registered("n1", 1) == epoch, "a registration");
        }

        Assert.That(await RefusalAsync(), Is.EqualTo(Recordings.ExitLine("restarts-without-writes-after-cutover")));
    }

    [Test]
    public async Task Restart_is_refused_without_a_row_under_the_new_storage_key()
    {
        await BootstrapAsync("U-06");
        await _rollout.EnableStorageAsync();
        await RestartAsync();
        await _cluster.StopAsync(0);
        var sidecar = _rollout.Sidecar(0);
        new SidecarFile(_cluster.SidecarPath(0)).Write(
            sidecar.WithKey(3, sidecar.Keys[1] with { Binding = [] }).WithActive(Purpose.Storage, 3));

        var refusal = await Assert.ThrowsAsync<RefusalException>(() => _cluster.StartAsync(0));

        Assert.That(
            refusal!.Message, Does.Contain("writer-registry has no row for full_node_id=0x8b37b07b558d4c0 dek_id=3"));
    }

    [Test]
    public async Task A_start_before_the_raft_cutover_ignores_the_raft_epoch_in_the_sidecar()
    {
        await BootstrapAsync("U-52");
        await _cluster.StopAsync(0);
        var sidecar = _rollout.Sidecar(0);
        new SidecarFile(_cluster.SidecarPath(0)).Write(sidecar.WithKey(2, sidecar.Keys[2] with { LocalEpoch = 8 }));

        await _cluster.StartAsync(0);

        Assert.That(_cluster[0].Cipher!.PinnedEpoch(Purpose.Raft), Is.Zero);
    }

    [Test]
    public async Task Failed_cutover_marker_shuts_out_writes_until_a_cutover_succeeds()
    {
        await BootstrapAsync("U-09");
        var group = _cluster[0].Consensus;
        await Assert.ThrowsAsync<NotLeaderException>(
            () => group.ProposeAsync(
                ReplicatedState.EncodeCeiling(0), ProposalKind.Marker, CancellationToken.None, leadTerm: 99));

        await Assert.ThrowsAsync<CutoverInProgressException>(
            () => group.ProposeAsync(ClusterClient.Set("k", "v"), ProposalKind.User, CancellationToken.None));
        await _rollout.EnableRaftAsync();
        Assert.That(
            (await _cluster.SetAsync("k", "v")).Index, Is.GreaterThan(_rollout.Sidecar(0).RaftEnvelopeCutoverIndex));
    }

    [Test]
    public async Task Second_bootstrap_halts_the_node_now_and_at_its_next_start()
    {
        const string Reason =
            "raftengine/etcd: FSM-requested apply halt: kv/fsm: apply bootstrap: applier: cluster already "
            + "bootstrapped with different wrapped DEK material at the same DEK IDs — use rotate-dek: encryption: "
            + "FSM apply failed; halting apply (see design §6.3)";
        await BootstrapAsync("upstream");
        var kek = KekFile.Load(_cluster.KekFile());
        var request = new BootstrapEncryptionRequest
        {
            StorageDekId = 1,
            RaftDekId = 2,
            WrappedStorageDek = ByteString.CopyFrom(NewKey.Wrap(kek)),
            WrappedRaftDek = ByteString.CopyFrom(NewKey.Wrap(kek)),
            WriterBatch = { new WriterRegistryEntry { FullNodeId = NodeIdentity.Of("n1").FullId } },
        };
        using var rpc = new RpcClient();
        var admin = new EncryptionAdminClient(rpc, _cluster.Address(0), TimeSpan.FromSeconds(20));
        await Assert.ThrowsAsync<RpcException>(() => admin.BootstrapAsync(request, CancellationToken.None));

        Assert.That(await LastLineAsync(0), Is.EqualTo($"failed to serve: raft group 1 engine stopped: {Reason}"));
        Assert.That(await RefusalAsync(), Is.EqualTo(Recordings.Normalize($"failed to start raft group 1: {Reason}")));
    }

    [Test]
    public async Task A_rotation_to_a_key_that_is_in_use_halts_the_node()
    {
        await BootstrapAsync("U-56");
        var request = new RotateDEKRequest
        {
            Purpose = RotateDEKRequest.Types.Purpose.Storage,
            NewDekId = 3,
            WrappedNewDek = ByteString.CopyFrom(_rollout.Sidecar(0).Keys[1].Wrapped.AsSpan()),
            ProposerNodeId = NodeIdentity.Of("n1").FullId,
        };
        using var rpc = new RpcClient();
        var admin = new EncryptionAdminClient(rpc, _cluster.Address(0), TimeSpan.FromSeconds(20));
        await Assert.ThrowsAsync<RpcException>(() => admin.RotateAsync(request, CancellationToken.None));

        Assert.That(await LastLineAsync(0), Does.EndWith(
            "kv/fsm: apply rotation: applier: rotation DEK material: encryption: DEK material must not be reused "
            + "across identities or purposes"));
    }

    [Test]
    public async Task A_node_starts_without_a_sidecar_path_although_its_snapshot_has_the_raft_cutover()
    {
        await StartAsync("U-15", snapshotCount: 20);
        await _rollout.BootstrapAsync(1, 2);
        await _rollout.EnableStorageAsync();
        await _rollout.EnableRaftAsync();
        var written = (await _cluster.SetAsync("k", "sealed")).Index;
        while (_cluster[0].Consensus.Status.LastSnapshotIndex < written)
            await _cluster.SetAsync("k", "sealed");
        await _cluster.StopAsync(0);
        var adjust = _cluster.Adjust;
        _cluster.Adjust = options => adjust(options) with { SidecarPath = "" };

        await _cluster.StartAsync(0);

        Assert.That(_cluster[0].Cipher, Is.Null);
    }

    [Test]
    public async Task A_bad_sidecar_is_refused_until_a_snapshot_is_newer_than_the_last_key_change(
        [Values("U-12", "U-40")] string defect, [Values] bool hasSnapshot)
    {
        await StartAsync(defect, hasSnapshot ? 20UL : null);
        await _rollout.BootstrapAsync(1, 2);
        await _rollout.EnableStorageAsync();
        var written = (await _cluster.SetAsync("k", "sealed")).Index;
        while (hasSnapshot && _cluster[0].Consensus.Status.LastSnapshotIndex < written)
            await _cluster.SetAsync("k", "sealed");
        await _cluster.StopAsync(0);
        if (defect == "U-12")
            File.Delete(_cluster.SidecarPath(0));
        else
            new SidecarFile(_cluster.SidecarPath(0)).Write(_rollout.Sidecar(0) with { RaftAppliedIndex = 0 });

        if (!hasSnapshot)
        {
            Assert.That(await RefusalAsync(), Does.Contain("publication is incomplete"));
            return;
        }

        await _cluster.StartAsync(0);
        await _cluster.SetAsync("k", "next");
        await _cluster.StopAsync(0);
        if (defect == "U-12")
            Assert.That(_cluster.Audit(0).Clear, Is.Positive);
    }

    [Test]
    public async Task The_replay_drops_writes_only_into_a_deleted_store([Values] bool isDeleted)
    {
        await StartAsync("U-24");
        await _cluster.SetAsync("k", "v");
        await _cluster.SetAsync("k", "v");
        await _cluster.StopAsync(0);
        if (isDeleted)
            Directory.Delete(Path.Combine(_cluster.Options(0).DataDirectory, "fsm.db"), recursive: true);

        await _cluster.StartAsync(0);

        Assert.That(HasString(0), Is.EqualTo(!isDeleted));
    }

    [Test]
    public async Task Newcomer_after_the_storage_cutover_halts_for_an_unknown_key()
    {
        await BootstrapAsync("U-18");
        await _rollout.EnableStorageAsync();
        await _cluster.SetAsync("k", "v");
        await _cluster.StartAsync(1);
        await _members.AddLearnerAsync(1);

        Assert.That(
            await LastLineAsync(1),
            Does.EndWith("engine stopped: store: decrypt value: key_id=1: encryption: unknown key_id"));
    }

    [Test]
    public async Task Newcomer_gets_no_keys_and_halts_at_the_storage_cutover()
    {
        await BootstrapAsync("U-18");
        await _cluster.StartAsync(1);
        await _members.AddLearnerAsync(1);
        await _cluster.AppliedEverywhereAsync((await _cluster.SetAsync("k", "v")).Index);
        Assert.That(_rollout.FindSidecar(1), Is.Null);

        await _rollout.EnableStorageAsync();

        Assert.That(await LastLineAsync(1), Does.Contain("applier: read sidecar for enable-storage-envelope: "));
    }

    [Test]
    public async Task Newcomer_gets_no_keys_from_a_later_snapshot_either()
    {
        await BootstrapAsync("U-18");
        await _cluster.StartAsync(1);
        await _cluster.AppliedEverywhereAsync(await _members.AddLearnerAsync(1));
        var options = _cluster.Options(1);
        var steps = _cluster.Seams.JoinerSnapshots(_cluster.Seams.Snapshots);
        var snapshot =
            FsmSnapshotReader.Open(Directory.GetFiles(Path.Combine(options.DataDirectory, "fsm-snap"), "*.fsm")[0]);

        Assert.That(steps.Judge(snapshot, _cluster[1].Cipher), Is.Null);
        Assert.That(
            _cluster.Seams.Snapshots.Judge(snapshot, _cluster[1].Cipher), Is.Not.Null, "a founder would catch up");
    }

    [Test]
    public async Task Newcomer_after_the_raft_cutover_drops_writes()
    {
        await BootstrapAsync("U-18");
        await _rollout.EnableRaftAsync();
        await _cluster.StartAsync(1);
        await _cluster.AppliedEverywhereAsync(await _members.AddLearnerAsync(1));
        await _cluster.AppliedEverywhereAsync((await _cluster.SetAsync("k", "v")).Index);

        Assert.That(HasString(0), Is.True);
        Assert.That(HasString(1), Is.False);
    }

    [Test]
    public async Task Learner_that_lost_its_log_panics_as_recorded()
    {
        await StartAsync("upstream");
        await _cluster.StartAsync(1);
        await _cluster.AppliedEverywhereAsync(await _members.AddLearnerAsync(1));
        await LeaderKnowsProgressAsync();
        await _cluster.StopAsync(1);
        Directory.Delete(_cluster.PathOf(1, ""), recursive: true);

        await _cluster.StartAsync(1);
        var panic = UpstreamExit.Panic(await HaltAsync(1))!.Split('\n');

        const string Module = "github.com/bootjp/elastickv/";
        var recorded = Recordings.Exit("newcomer-killed-after-snapshot")["panics_in"]!.AsArray();
        Assert.That(Recordings.Normalize(panic[0]), Is.EqualTo(Recordings.ExitLine("newcomer-killed-after-snapshot")));
        Assert.That(
            panic.Where(line => line.StartsWith(Module, StringComparison.Ordinal)).Take(recorded.Count),
            Is.EqualTo(recorded.Select(frame => $"{Module}{frame}(...)")));
    }

    private bool HasString(int node) => _cluster.RunningValues(node).Keys
        .Any(key => key.StartsWith(Convert.ToHexString("!redis|str|"u8), StringComparison.Ordinal));

    private async Task BootstrapAsync(string defects)
    {
        await StartAsync(defects);
        await _rollout.BootstrapAsync(1, 2);
    }

    private async Task StartAsync(string defects, ulong? snapshotCount = null)
    {
        _cluster = new TestCluster(1, joiners: 1)
        {
            IsCapable = true,
            Adjust = options =>
            {
                options = Recordings.AsUpstream(options);
                var count = snapshotCount ?? options.Tuning.SnapshotCount;
                return options with { Tuning = options.Tuning with { SnapshotCount = count } };
            },
            Seams = DefectCatalogue.Plant([.. defects.Split(',')]),
        };
        (_rollout, _members) = (new RolloutClient(_cluster), new MembershipClient(_cluster));
        await _cluster.StartAllAsync();
        await _cluster.LeaderAsync();
    }

    /// <summary>A refused promotion tells how much of the log the leader believes the learner to hold.</summary>
    private async Task LeaderKnowsProgressAsync()
    {
        string refusal;
        do
        {
            refusal = (await Assert.ThrowsAsync<RpcException>(() => _members.PromoteAsync(1, ulong.MaxValue)))!.Message;
        }
        while (refusal.Contains("match=0 ", StringComparison.Ordinal));
    }

    private async Task RestartAsync()
    {
        await _cluster.StopAsync(0);
        await _cluster.StartAsync(0);
        await _cluster.LeaderAsync();
    }

    private async Task<string> RefusalAsync()
    {
        if (_cluster.Running.Contains(0))
            await _cluster.StopAsync(0);
        var error = await Assert.ThrowsAsync(Is.InstanceOf<Exception>(), () => _cluster.StartAsync(0));
        return Recordings.Normalize(UpstreamExit.Lines(error!, _cluster.Options(0))[^1]);
    }

    private async Task<string> LastLineAsync(int node) =>
        UpstreamExit.Lines(await HaltAsync(node), _cluster.Options(node))[^1];

    private async Task<Exception> HaltAsync(int node) => (await Assert.ThrowsAsync<EngineStoppedException>(
        () => _cluster[node].Ended.WaitAsync(TimeSpan.FromSeconds(60))))!;
}
