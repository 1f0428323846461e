using System.Runtime.InteropServices;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Hosting.Upstream;
using Elastickv.Node.Logging;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Tests.Hosting.Crashes;
using Elastickv.Node.Tests.Hosting.Upstream;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Defects.Upstream;

/// <summary>Each operation shows one of upstream's bugs, and does no harm to the stand-in without it.</summary>
public sealed class LawfulOperationsTests
{
    private const string Clean = "", NoRow = "writer-registry has no row";

    private TestCluster _cluster = null!;
    private RolloutClient _rollout = null!;
    private KeyServiceMock _service = null!;

    [TearDown]
    public async Task Stop()
    {
        _service.Fails = _ => false;
        _rollout.Dispose();
        await _cluster.DisposeAsync();
    }

    [Test]
    public async Task An_outage_while_a_rotation_is_applied_only_delays_it([Values(Clean, "U-144")] string defect)
    {
        var (_, follower) = await EncryptAsync(defect);
        _service.Fails = node => node == $"n{follower + 1}";

        _rollout.OnlyAt = 1 - follower;
        await _rollout.RotateAsync(Purpose.Storage, 3);
        await TestCluster.UntilAsync(() => _service.Failures > 0, "failed call");
        _service.Fails = _ => false;

        if (defect == Clean)
            await TestCluster.UntilAsync(() => _rollout.Sidecar(follower).ActiveStorage == 3, "rotation");
        else
            Assert.That(await LastLineAsync(follower), Does.Contain("kek-unwrap rotation DEK: kek: denied"));
        await AssertRestartsAsync(follower, defect == Clean ? null : NoRow);
    }

    [Test]
    public async Task A_startup_rotation_outlasts_an_outage([Values(Clean, "U-145")] string defect)
    {
        var (leader, successor) = await EncryptAsync(defect, rotates: true);
        _service.Fails = _ => true;

        await _cluster[leader].Consensus.TransferLeadershipAsync(target: null, CancellationToken.None);
        await TestCluster.UntilAsync(() => _service.Failures > 0, "failed call");
        _service.Fails = _ => false;

        if (defect == Clean)
        {
            await TestCluster.UntilAsync(() => _rollout.Sidecar(successor).ActiveRaft == 4, "rotations");
            Assert.That(await WriteAsync(), Is.Positive);
        }
        else
        {
            await TestCluster.UntilAsync(
                () => _cluster.Log.ToString().Contains("gave up after permanent", StringComparison.Ordinal), "warning");
            await Assert.ThatAsync(WriteAsync, Throws.Exception.With.Message.Contains("rotation has not completed"));
        }

        Task<ulong> WriteAsync() => ProposeAsync(successor, ClusterClient.Set("k", "v"));
    }

    [Test]
    public async Task A_leader_restarts_after_its_successor_has_rotated([Values(Clean, "U-146")] string defect)
    {
        var (leader, successor) = await EncryptAsync(defect, rotates: true);
        var stop = new UpstreamStop(new NodeLog(_cluster.Log, TimeProvider.System), TimeProvider.System);

        var exit = stop.RunAsync(_cluster[leader]);
        stop.Handle(new PosixSignalContext(PosixSignal.SIGTERM));
        await TestCluster.UntilAsync(() => _rollout.Sidecar(leader).ActiveStorage == 3, "rotation");
        await _cluster.StopAsync(successor);
        await exit;

        _cluster.Adjust = Recordings.AsUpstream;
        await AssertRestartsAsync(leader, defect == Clean ? null : NoRow);
    }

    [Test]
    public async Task A_follower_restarts_after_it_passed_a_repeat_by_snapshot([Values(Clean, "U-147")] string defect)
    {
        await EncryptWithLearnerAsync(defect, snapshotCount: 5);
        _rollout.OnlyAt = 0;
        var rotate = _rollout.PrepareRotation(Purpose.Storage, 3);
        await rotate();
        await _cluster.AppliedEverywhereAsync(_rollout.Sidecar(0).RaftAppliedIndex);
        await _cluster.StopAsync(1);

        await rotate();
        var repeated = _cluster[0].Consensus.Status.AppliedIndex;
        while (_cluster[0].Consensus.Status.LastSnapshotIndex <= repeated)
            await _cluster.SetAsync("k", "v");
        await _cluster.StartAsync(1, repeated + 1);

        await AssertRestartsAsync(1, defect == Clean ? null : "snapshot checkpoint disagrees with sidecar");
    }

    [TestCase(Clean, false, ExpectedResult = false)]
    [TestCase(Clean, true, ExpectedResult = false)]
    [TestCase("U-149", false, ExpectedResult = true)]
    [TestCase("U-149", true, ExpectedResult = true)]
    public async Task<bool> A_replaying_follower_repeats_a_nonce_only_with_U_149(string defect, bool hasOldDisk)
    {
        await EncryptWithLearnerAsync(defect);
        await _rollout.EnableRaftAsync();
        DiskImage? old = null;
        if (hasOldDisk)
        {
            await _cluster.AppliedEverywhereAsync(_rollout.Sidecar(0).RaftAppliedIndex);
            old = DiskImage.Of(_cluster.Root, "n2");
            await _cluster.AppliedEverywhereAsync((await _cluster.SetAsync("missed", "v")).Index);
            await _cluster.StopAsync(1);
            await _cluster.StartAsync(1);
            await TestCluster.UntilAsync(() => _rollout.Registered("n2", 1) == 1, "registration");
        }

        var set = Request.Parser.ParseFrom(ClusterClient.Set("k", new string('a', 48)).AsSpan(1));
        set.Timestamp = new HybridLogicalClock(TimeProvider.System).Next();
        var written = await ProposeAsync(0, [(byte)Opcode.Single, .. set.ToByteArray()]);
        await _cluster.AppliedEverywhereAsync(written);
        var used = ListNonces(1);
        await _cluster.StopAsync(1);
        Directory.Delete(_cluster.PathOf(1, ""), recursive: true);
        old?.WriteTo(_cluster.Root);

        // A leader that remembers the follower's progress would make it panic.
        await _cluster.StopAsync(0);
        await _cluster.StartAsync(0);
        await _cluster.StartAsync(1, written);

        Assert.That(_cluster.RunningValues(1), Is.SupersetOf(
            _cluster.RunningValues(0).Where(row => row.Value.Contains("616161", StringComparison.Ordinal))));
        return ListNonces(1).Any(row => used.Exists(first => first.Nonce == row.Nonce && first.Row != row.Row));
    }

    [TestCase(Clean, ExpectedResult = 1)]
    [TestCase("U-151", ExpectedResult = 4)]
    public async Task<int> Calls_of_a_follower_to_the_key_service_for_a_second_rotation(string defect)
    {
        await EncryptWithLearnerAsync(defect);
        await _rollout.RotateAsync(Purpose.Storage, 3);
        await _cluster.AppliedEverywhereAsync(_rollout.Sidecar(0).RaftAppliedIndex);
        var calls = 0;
        _service.Fails = node => node == "n2" && Interlocked.Increment(ref calls) < 0;

        await _rollout.RotateAsync(Purpose.Storage, 4);
        await _cluster.AppliedEverywhereAsync(_rollout.Sidecar(0).RaftAppliedIndex);

        return calls;
    }

    private async Task<ulong> ProposeAsync(int node, byte[] payload) =>
        (await _cluster[node].Consensus.ProposeAsync(payload, ProposalKind.User, CancellationToken.None)).Index;

    private List<(string Nonce, string Row)> ListNonces(int node)
    {
        var rows = new NonceLister([]);
        _cluster[node].Rows.ScanPrefix([], ref rows);
        return rows.Found;
    }

    private void Create(TestCluster cluster, string defect, Func<NodeOptions, NodeOptions> adjust)
    {
        (_cluster, _service) = (cluster, new KeyServiceMock());
        _rollout = new RolloutClient(cluster);
        cluster.Adjust = options => adjust(Recordings.AsUpstream(options));
        cluster.Seams = DefectCatalogue.Plant(defect == Clean ? [] : [defect]) with
        {
            Kek = (_, options) => _service.Connect(options),
        };
    }

    private async Task<(int Leader, int Follower)> EncryptAsync(string defect, bool rotates = false)
    {
        Create(
            new TestCluster(2) { IsCapable = true, IsStable = true }, defect,
            options => options with { RotatesOnStartup = rotates });
        await Task.WhenAll(_cluster.StartAsync(0), _cluster.StartAsync(1));
        await _rollout.BootstrapAsync(1, 2);
        await _rollout.EnableStorageAsync();
        var leader = await _cluster.LeaderAsync();
        return (leader, 1 - leader);
    }

    private async Task EncryptWithLearnerAsync(string defect, ulong snapshotCount = 1000)
    {
        Create(
            new TestCluster(1, joiners: 1) { IsCapable = true }, defect,
            options => options with { Tuning = options.Tuning with { SnapshotCount = snapshotCount } });
        await _cluster.StartAsync([0, 1]);
        await _cluster.LeaderAsync();
        using var members = new MembershipClient(_cluster);
        await _cluster.AppliedEverywhereAsync(await members.AddLearnerAsync(1));
        await _cluster.AppliedEverywhereAsync((await _cluster.SetAsync("first", "v")).Index);
        await _rollout.BootstrapAsync(1, 2);
        await _rollout.EnableStorageAsync();
    }

    /// <summary>Starts a node twice. Each start must succeed, or be refused with the given text.</summary>
    private async Task AssertRestartsAsync(int node, string? refusal)
    {
        for (var start = 0; start < 2; start++)
        {
            if (_cluster.Running.Contains(node))
                await _cluster.StopAsync(node);
            if (refusal is null)
            {
                await Assert.ThatAsync(() => _cluster.StartAsync(node), Throws.Nothing);
                continue;
            }

            var error = await Assert.ThrowsAsync(Is.InstanceOf<Exception>(), () => _cluster.StartAsync(node));
            Assert.That(UpstreamExit.Lines(error!, _cluster.Options(node))[^1], Does.Contain(refusal));
        }
    }

    private async Task<string> LastLineAsync(int node)
    {
        var halt = await Assert.ThrowsAsync(
            Is.InstanceOf<Exception>(), () => _cluster[node].Ended.WaitAsync(TimeSpan.FromSeconds(60)));
        return UpstreamExit.Lines(halt!, _cluster.Options(node))[^1];
    }

    private readonly record struct NonceLister(List<(string Nonce, string Row)> Found) : IRowVisitor
    {
        public bool Visit(ReadOnlySpan<byte> key, ReadOnlySpan<byte> value)
        {
            if (RowKey.IsVersion(key) && ValueHeader.Parse(value).IsEncrypted)
            {
                var nonce = Envelope.Split(value[ValueHeader.Size..]).Nonce;
                Found.Add((Convert.ToHexString(nonce), Convert.ToHexString(value)));
            }

            return true;
        }
    }
}
