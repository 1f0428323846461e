using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Defects;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Replicated;
using Elastickv.Node.Shards;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Transport.Rpc;
using Elastickv.Proto;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Shards;

/// <summary>Three nodes with three groups, which hold the keys that begin with a, k and t.</summary>
public sealed class ShardedClusterTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private TestCluster _cluster = null!;
    private RpcClient _rpc = null!;

    [SetUp]
    public void Create()
    {
        _rpc = new RpcClient();
        _cluster = new TestCluster(3) { IsStable = true, IsCapable = true };
        var ports = FreePorts.Take(6);
        _cluster.Adjust = options => options with
        {
            Groups =
                [new GroupSpec(1, options.Address, options.BootstrapMembers), Group(2, options), Group(3, options)],
            Ranges = [new ShardRange([], 1), new ShardRange([(byte)'h'], 2), new ShardRange([(byte)'p'], 3)],
            Tuning = new Tuning { HeartbeatMs = 50, ElectionMs = 1000 },
        };

        GroupSpec Group(int id, NodeOptions options)
        {
            var members = options.BootstrapMembers
                .Select((member, node) => member with { Address = $"127.0.0.1:{ports[((id - 2) * 3) + node]}" })
                .ToList();
            return new GroupSpec(
                (ulong)id, members.Single(member => member.Id == options.RaftId).Address, [.. members]);
        }
    }

    [TearDown]
    public async Task Stop()
    {
        _rpc.Dispose();
        await _cluster.DisposeAsync();
    }

    [Test]
    public async Task Concurrent_transactions_over_groups_with_different_leaders_are_atomic()
    {
        await StartWithLeadersApartAsync();

        var replies =
            await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => ExecuteAsync("INCR a", "INCR k", "INCR t")));

        Assert.That(replies, Is.EquivalentTo(Enumerable.Range(1, 20).Select(n => $"*3 :{n} :{n} :{n} ")));
        Assert.That(await ExecuteAsync("KEYS *"), Is.EqualTo("*1 *3 $1 a $1 k $1 t "));
        Assert.That(
            _cluster[0].Groups.Select(group => group.Engine.Store.Get("!redis|str|k"u8, 0) is not null),
            Is.EqualTo((bool[])[false, true, false]));
    }

    [TestCase(true, "", "*1 :2 ")]
    [TestCase(false, "", "*1 :0 ")]
    [TestCase(true, "cross-shard-torn", "*1 :1 ")]
    [TestCase(false, "cross-shard-torn", "*1 :1 ")]
    public async Task Recovery_follows_the_decision_of_the_primary(bool commits, string defect, string existing)
    {
        _cluster.Seams = DefectCatalogue.Plant(defect.Length > 0 ? [defect] : []);
        await StartWithLeadersApartAsync();
        var groups = _cluster[0].Groups;

        // The decision comes first here, or the running recovery would make its own.
        if (commits)
            Assert.That(await groups[0].Shard.ProposeAsync(Step(ShardStep.Types.Kind.Commit, "a"), default), Is.True);
        Assert.That(await groups[1].Shard.ProposeAsync(Step(ShardStep.Types.Kind.Prepare, "k"), default), Is.True);
        await TestCluster.UntilAsync(() => ShardRules.Prepared(groups[1].Engine.Store).Parts.Count == 0, "recovery");

        Assert.That(
            await groups[0].Shard.ProposeAsync(Step(ShardStep.Types.Kind.Commit, "a"), default),
            Is.False,
            "a late commit");
        Assert.That(await ExecuteAsync("EXISTS a k"), Is.EqualTo(existing));
    }

    [Test]
    public async Task Every_group_seals_after_the_storage_cutover_and_the_raft_cutover_is_refused()
    {
        await StartWithLeadersApartAsync();
        using var rollout = new RolloutClient(_cluster);
        await rollout.BootstrapAsync(1, 2);
        await rollout.EnableStorageAsync();
        await rollout.RotateAsync(Purpose.Storage, 3);

        await ExecuteAsync("SET a 1", "SET k 2", "SET t 3");

        foreach (var group in _cluster.Running.SelectMany(node => _cluster[node].Groups.Select(group => (node, group.Engine))))
        {
            StoreAudit Audit() => StoreAudit.Run(group.Engine.Rows, _cluster[group.node].Cipher!.Values);
            await TestCluster.UntilAsync(() => Audit().SealedPerKey.ContainsKey(3), "a sealed row");
            Assert.That((Audit().Clear, Audit().Failures), Is.EqualTo((0L, 0L)));
        }

        var refusal = await Assert.CatchAsync<RpcException>(() => _rpc.CallAsync(
            _cluster[0].Groups[2].Options.Address,
            (calls, options) => new EncryptionAdmin.EncryptionAdminClient(calls)
                .EnableRaftEnvelopeAsync(new() { ProposerNodeId = 1 }, options),
            Timeout,
            default));
        Assert.That(refusal!.Message, Does.EndWith(
            "requires exactly one shard group until per-group raft cutover indexes are implemented (got 3)"));
    }

    [Test]
    [Category("Slow")]
    public async Task A_group_refuses_a_step_whose_encryption_index_it_has_not_applied()
    {
        await StartWithLeadersApartAsync();
        var step = Step(ShardStep.Types.Kind.Commit, "k");
        step.EncryptionIndex = 99;

        var refusals = await Task.WhenAll(_cluster.Running.Select(node =>
            Assert.CatchAsync<NotLeaderException>(() => _cluster[node].Groups[1].Shard.ProposeAsync(step, default))));

        // On a busy machine a follower's call may time out before the leader refuses. The leader's own cannot.
        var answered = refusals.Where(refusal => refusal!.Message.Contains("newest keys", StringComparison.Ordinal));
        Assert.That(answered.Select(refusal => refusal!.MayHaveHappened), Is.Not.Empty.And.All.False);
    }

    [Test]
    public async Task A_group_waits_for_an_encryption_index_that_is_about_to_be_applied()
    {
        await StartWithLeadersApartAsync();
        await ExecuteAsync("SET a 1");
        var step = Step(ShardStep.Types.Kind.Commit, "k");
        step.EncryptionIndex = _cluster[0].Consensus.Status.AppliedIndex + 1;

        var proposing = _cluster[1].Groups[1].Shard.ProposeAsync(step, default);
        await ExecuteAsync("SET b 1", "SET c 1");

        Assert.That(await proposing, Is.True);
    }

    [Test]
    public async Task A_group_takes_a_step_whose_index_changed_no_key_as_after_a_rebuilt_sidecar()
    {
        await StartWithLeadersApartAsync();
        var step = Step(ShardStep.Types.Kind.Commit, "k");
        step.EncryptionIndex = _cluster.Running.Min(node => _cluster[node].Consensus.Status.AppliedIndex);

        Assert.That(step.EncryptionIndex, Is.Positive);
        Assert.That(await _cluster[0].Groups[1].Shard.ProposeAsync(step, default), Is.True);
    }

    [Test]
    public async Task A_follower_forwards_raw_writes_and_a_split_keeps_both_halves_in_their_group()
    {
        await StartWithLeadersApartAsync();
        var key = ByteString.CopyFromUtf8("t");

        await _rpc.CallAsync(
            _cluster.Address(1), (calls, options) =>
                new RawKV.RawKVClient(calls).RawPutAsync(new() { Key = key }, options), Timeout, default);
        var read = await _rpc.CallAsync(
            _cluster.Address(0), (calls, options) =>
                new RawKV.RawKVClient(calls).RawGetAsync(new() { Key = key }, options), Timeout, default);
        var split = await SplitAsync();

        Assert.That(read.Exists, Is.True, "an empty value is a value");
        Assert.That(
            (split.CatalogVersion, split.Left.End, split.Left.RaftGroupId, split.Right.RaftGroupId),
            Is.EqualTo((2UL, key, 3UL, 3UL)));
        Assert.That((await Assert.CatchAsync<RpcException>(SplitAsync))!.Code, Is.EqualTo(RpcCode.Aborted));

        Task<SplitRangeResponse> SplitAsync() => _rpc.CallAsync(
            _cluster.Address(0),
            (calls, options) => new Distribution.DistributionClient(calls)
                .SplitRangeAsync(new() { ExpectedCatalogVersion = 1, RouteId = 3, SplitKey = key }, options),
            Timeout,
            default);
    }

    private static ShardStep Step(ShardStep.Types.Kind kind, string key) => new()
    {
        Kind = kind,
        Part = new ShardPart
        {
            Transaction = "abandoned",
            Primary = 1,
            Writes = { new RowWrite { Key = ByteString.CopyFromUtf8($"!redis|str|{key}"), Value = ByteString.CopyFromUtf8("v") } },
        },
    };

    private async Task StartWithLeadersApartAsync()
    {
        await _cluster.StartAllAsync();
        foreach (var group in Enumerable.Range(0, 3))
        {
            IConsensus At(int node) => _cluster[node].Groups[group].Consensus;
            await TestCluster.UntilAsync(
                () =>
                {
                    foreach (var other in _cluster.Running.Where(node => node != group && At(node).Status.IsLeader))
                        Task.WhenAny(At(other).TransferLeadershipAsync($"n{group + 1}", default)).Wait();
                    return _cluster.Running.All(node => At(node).Status.LeaderId == $"n{group + 1}");
                },
                $"leader of group {group + 1}");
        }
    }

    /// <summary>Runs one transaction, and returns its reply with spaces for line ends.</summary>
    private async Task<string> ExecuteAsync(params string[] commands)
    {
        var request = new Request
        {
            Multi = true,
            Commands =
                { commands.Select(line => new Command { Args = { line.Split(' ').Select(ByteString.CopyFromUtf8) } }) },
        };
        var reply = await _cluster[0].Coordinator!.ExecuteAsync(request, default);
        return Encoding.UTF8.GetString(reply.Span).Replace("\r\n", " ", StringComparison.Ordinal);
    }
}
