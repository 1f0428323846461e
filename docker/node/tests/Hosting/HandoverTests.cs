using Elastickv.Node.Consensus;
using Elastickv.Node.Tests.Hosting.Clusters;

namespace Elastickv.Node.Tests.Hosting;

/// <summary>The lead is handed over (Raft dissertation §3.10), or whoever asked for it is told that it was not.</summary>
public sealed class HandoverTests
{
    private TestCluster _cluster = null!;

    [SetUp]
    public async Task Start()
    {
        _cluster = new TestCluster(3) { IsStable = true };
        await _cluster.StartAllAsync();
    }

    [TearDown]
    public async Task Stop() => await _cluster.DisposeAsync();

    [Test]
    public async Task A_transfer_to_a_stopped_member_is_aborted_and_writes_continue()
    {
        await _cluster.StopAsync(2);

        Assert.That(async () => await HandOverAsync("n3"), Throws.TypeOf<TransferAbortedException>());

        Assert.That((await _cluster.SetAsync("after", "value")).Index, Is.GreaterThan(0));
    }

    [Test]
    public async Task The_old_leader_has_stepped_down_when_the_transfer_returns()
    {
        var (before, after) = await HandOverAsync(null);

        Assert.That(after.IsLeader && after.Term == before.Term, Is.False);
    }

    /// <summary>Asks who leads, also if another does by then.</summary>
    private async Task<(GroupStatus Before, GroupStatus After)> HandOverAsync(string? target)
    {
        while (true)
        {
            var leader = _cluster[await _cluster.LeaderAsync()].Consensus;
            var before = leader.Status;
            try
            {
                await leader.TransferLeadershipAsync(target, CancellationToken.None);
                return (before, leader.Status);
            }
            // On a busy machine, any successor may miss the time that the leader gives it.
            catch (Exception e) when (e is NotLeaderException || (e is TransferAbortedException && target is null))
            {
                await Task.Delay(5);
            }
        }
    }
}
