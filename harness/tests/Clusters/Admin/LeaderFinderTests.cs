using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Admin;

[Category("Slow")]
internal sealed class LeaderFinderTests
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(2);
    private TestFolder _folder = null!;

    [SetUp]
    public void MakeFolder() => _folder = new TestFolder();

    [TearDown]
    public void RemoveFolder() => _folder.Dispose();

    [Test]
    public async Task The_newest_term_wins_while_two_nodes_say_they_lead()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder, "leader:n1:4 leader:n3:5"));
        var finder = CreateFinder(cluster);
        Assert.That(await finder.FindAsync(default), Is.EqualTo(new Leader(cluster.Node("n3"), 5)));
        await cluster.Node("n3").PauseAsync(default);
        var leader = await finder.FindAsync(default).WaitAsync(Long);
        Assert.That(leader?.Node.Id, Is.EqualTo("n1"), "a paused node is not asked");
    }

    [Test]
    public async Task Find_and_wait_return_null_when_there_is_no_leader()
    {
        await using var cluster = await FakeCluster.StartAsync(FakeCluster.Options(_folder, "leader:n1:4"));
        var finder = CreateFinder(cluster);
        Assert.That((await finder.WaitAsync(Long, default))?.Term, Is.EqualTo(4));
        await cluster.Node("n1").KillAsync(default);
        Assert.That(await finder.FindAsync(default), Is.Null);
        Assert.That(await finder.WaitAsync(TimeSpan.Zero, default), Is.Null);
    }

    /// <summary>On a busy machine, a node's first response can take longer than the default timeout.</summary>
    private static LeaderFinder CreateFinder(ICluster cluster) =>
        new(cluster, TimeProvider.System) { StatusTimeout = Long * 2 };
}
