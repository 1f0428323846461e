using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Loop;
using Elastickv.Node.Raft;
using Elastickv.Node.Seams;
using Elastickv.Node.Tests.Hosting.Clusters;
using Elastickv.Node.Wal;

namespace Elastickv.Node.Tests.Defects.Unscripted;

/// <summary>Each test runs with its bug and with a correct node.</summary>
[Parallelizable(ParallelScope.Children)]
[Category("Slow")]
public sealed class UnscriptedRaftTests
{
    [Test]
    public async Task Follower_stays_behind_after_a_failed_snapshot_transfer([Values] bool isPlanted)
    {
        await using var trial = new Trial("snapshot-failure-unreported", isPlanted, nodes: 3);
        var follower = (await trial.StartAllAsync() + 1) % 3;
        await trial.Cluster.StopAsync(follower);
        var last = await trial.OutrunAsync();
        var attempts = 0;
        trial.Alter = seams => seams with
        {
            Snapshots = seams.Snapshots with
            {
                Judge = (_, _) => Interlocked.Increment(ref attempts) == 1 ? throw new IOException("broken") : null,
            },
        };

        await trial.StartAsync(follower);
        var consensus = trial.Cluster[follower].Consensus;
        await TestCluster.UntilAsync(() => trial.HasStruck || consensus.Status.AppliedIndex >= last, "outcome");
        await trial.OutrunAsync();

        Assert.That((consensus.Status.AppliedIndex < last, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    [Test]
    public async Task Heartbeat_commits_an_entry_that_the_leader_has_replaced([Values] bool isPlanted)
    {
        await using var trial = new Trial("heartbeat-commits-old-tail", isPlanted);
        var own = new Entry(2, 1, EntryType.Normal, default);
        var replacement = own with { Term = 3 };
        var (follower, leader) = (CreateCore(1, own, commit: 0), CreateCore(2, replacement, commit: 1));
        var atFollower = trial.Plant().Loop(new LoopContext(follower, null!, null));
        var atLeader = trial.Plant().Loop(new LoopContext(leader, null!, null));
        var heartbeat = new Message { Type = MessageType.Heartbeat, From = 2, To = 1, Term = 3 };
        var append = heartbeat with { Type = MessageType.Append, Entries = [replacement], Commit = 1 };
        var batch = atLeader.Batch(new Ready { MessagesBeforeStore = [heartbeat, append] });

        foreach (var sent in batch.MessagesBeforeStore)
            follower.Step(((LoopInput.PeerMessage)atFollower.Input(new LoopInput.PeerMessage(sent))!).Message);

        Assert.That((follower.Commit, follower.TermAt(1)), Is.EqualTo((1UL, (ulong?)(isPlanted ? 2UL : 3UL))));
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Leader_rejects_writes_after_a_transfer_to_a_stopped_node([Values] bool isPlanted)
    {
        await using var trial = new Trial("transfer-never-aborted", isPlanted, nodes: 3)
        {
            Tuning = new Tuning { HeartbeatMs = 20, ElectionMs = 1000 },
        };
        var leader = await trial.StartAllAsync();
        var (consensus, target) = (trial.Cluster[leader].Consensus, (leader + 1) % 3);
        await trial.Cluster.StopAsync(target);
        await Assert.ThrowsAsync<TransferAbortedException>(
            () => consensus.TransferLeadershipAsync($"n{target + 1}", CancellationToken.None));

        var write = consensus.ProposeAsync(ClusterClient.Set("key", "v"), ProposalKind.User, CancellationToken.None);
        await Task.WhenAny(write);

        Assert.That(write.Exception?.InnerException, isPlanted ? Is.TypeOf<NotLeaderException>() : Is.Null);
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Follower_misses_a_member_that_was_added_before_its_snapshot([Values] bool isPlanted)
    {
        await using var trial = new Trial("snapshot-membership-ignored", isPlanted, nodes: 3);
        using var membership = new MembershipClient(trial.Cluster);
        var follower = (await trial.StartAllAsync() + 1) % 3;

        await trial.CatchUpBySnapshotAsync(follower, () => membership.AddLearnerAsync(3));

        Assert.That(trial.Cluster[follower].Consensus.Status.Members, Has.Length.EqualTo(isPlanted ? 3 : 4));
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Node_does_not_start_after_an_entry_was_overwritten([Values] bool isPlanted)
    {
        await using var trial = new Trial("truncation-not-replayed", isPlanted);
        await trial.StartAllAsync();
        await trial.Cluster.StopAsync(0);
        var directory = Path.Combine(trial.Cluster.Options(0).DataDirectory, "wal");
        using (var wal = WriteAheadLog.Open(directory, default, out var replay))
        {
            var next = new Entry(replay.HardState.Term, replay.Entries[^1].Index + 1, EntryType.Normal, default);
            wal.Append(null, [next, next with { Term = next.Term + 1 }]);
            wal.Sync();
        }

        Assert.That(await trial.TryStartAsync(0), isPlanted ? Is.TypeOf<WalDamagedException>() : Is.Null);
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Node_does_not_start_with_a_store_behind_its_snapshot([Values] bool isPlanted)
    {
        await using var trial = new Trial("store-left-behind-snapshot", isPlanted);
        await trial.StartAllAsync();
        await trial.OutrunAsync();
        await trial.Cluster.StopAsync(0);
        Directory.Delete(Path.Combine(trial.Cluster.Options(0).DataDirectory, "fsm.db"), recursive: true);

        Assert.That(await trial.TryStartAsync(0), isPlanted ? Is.TypeOf<RaftInvariantException>() : Is.Null);
        Assert.That(trial.HasStruck, Is.EqualTo(isPlanted));
    }

    [Test]
    public async Task Node_takes_no_snapshot_after_one_has_failed([Values] bool isPlanted)
    {
        await using var trial = new Trial("snapshot-stays-pending", isPlanted);
        var attempts = 0;
        trial.Alter = seams => seams with
        {
            Snapshots = seams.Snapshots with
            {
                Write = (path, header, rows) => Interlocked.Increment(ref attempts) == 1
                    ? throw new IOException("no space left on device")
                    : seams.Snapshots.Write(path, header, rows),
            },
        };
        var consensus = trial.Cluster[await trial.StartAllAsync()].Consensus;

        while (!trial.HasStruck && consensus.Status.LastSnapshotIndex == 0)
            await trial.SettleAsync();
        for (var i = 0UL; i < 3 * trial.Tuning.SnapshotCount; i++)
            await trial.Cluster.SetAsync("key", "value");

        Assert.That((Volatile.Read(ref attempts) == 1, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    [Test]
    public async Task Follower_increments_the_value_from_before_its_snapshot([Values] bool isPlanted)
    {
        await using var trial = new Trial("cache-survives-snapshot", isPlanted, nodes: 3);
        var leader = await trial.StartAllAsync();
        var follower = (leader + 1) % 3;
        await trial.CallAsync("INCR", "counter");
        await trial.CatchUpBySnapshotAsync(follower, () => trial.CallAsync("INCR", "counter"));

        await trial.CallAsync("INCR", "counter");
        await trial.SettleAsync();

        var differs = !trial.Cluster.RunningValues(follower).SequenceEqual(trial.Cluster.RunningValues(leader));
        Assert.That((differs, trial.HasStruck), Is.EqualTo((isPlanted, isPlanted)));
    }

    private static RaftCore CreateCore(ulong id, Entry entry, ulong commit) => new(
        new RaftConfig { Id = id },
        new InitialState { Entries = [entry], HardState = new HardState(entry.Term, 0, commit) },
        new Random(1));
}
