using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Runs.Logs;
using Elastickv.Jepsen.Harness.Runs.Recovery;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Microsoft.Extensions.Time.Testing;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Recovery;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal class SidecarArchiveTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly SidecarArchive _archive;

    public SidecarArchiveTests() => _archive = new SidecarArchive(new MemoryControl(new MemoryCluster()), new RunClock(_time));

    [Test]
    public void Older_returns_the_copy_before_the_newest_settled_one()
    {
        AddApplied(10, 20, 30);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(20));
    }

    [Test]
    public void A_copy_that_was_just_applied_is_not_settled_yet()
    {
        AddApplied(10, 20);
        _time.Advance(TimeSpan.FromSeconds(2));
        AddApplied(30);

        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(10));
    }

    /// <summary>Seen with rollback-sidecar on a busy machine: the sidecar came from the leader, at index 1091, and the store was at 896.</summary>
    [Test]
    public void A_rebuilt_sidecar_is_not_settled_until_the_store_reaches_its_index()
    {
        AddApplied(10, 896);
        Add(1091);
        _time.Advance(TimeSpan.FromSeconds(60));
        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(10));

        _archive.Confirm("n1", 1090);
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(10));

        _archive.Confirm("n1", 1091);
        _time.Advance(TimeSpan.FromSeconds(2));
        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(896));
    }

    [Test]
    public void A_sidecar_that_lacks_no_step_of_the_rebuilt_one_is_not_older()
    {
        AddApplied(10, 20);
        _archive.Add("n1", new MemoryCluster.MemorySidecar(30, 20, 2, false, 0).ToBytes(epoch: 2));
        _archive.Confirm("n1", 30);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(10));
    }

    [Test]
    public void With_one_copy_there_is_no_older_one()
    {
        AddApplied(10, 10);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.Multiple(() =>
        {
            Assert.That(_archive.Older("n1"), Is.Null);
            Assert.That(_archive.Older("n2"), Is.Null);
        });
    }

    [Test]
    public void A_sidecar_with_a_lower_index_is_not_archived()
    {
        AddApplied(10, 20, 10);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(10));
    }

    [Test]
    public void A_missing_or_malformed_sidecar_is_not_archived()
    {
        _archive.Add("n1", null);
        _archive.Add("n1", "{ torn"u8.ToArray());
        _archive.Confirm("n1", 100);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.That(_archive.Older("n1"), Is.Null);
    }

    /// <summary>The watch may have asked it before it was forgotten, and be answered after that.</summary>
    [Test]
    public void Archiving_resumes_after_a_node_is_forgotten()
    {
        AddApplied(10, 20);
        _archive.Forget(new MemoryCluster().Nodes[0]);
        _archive.Confirm("n1", 20);
        AddApplied(30, 40);
        _time.Advance(TimeSpan.FromSeconds(2));

        Assert.That(_archive.Older("n1")?.AppliedIndex, Is.EqualTo(30));
    }

    [TestCase(9u, false)]
    [TestCase(10u, true)]
    public async Task A_wiped_sidecar_is_detectable_only_after_the_node_applied_the_bootstrap(uint applied, bool misses)
    {
        var cluster = new MemoryCluster();
        await cluster.StartAsync(CancellationToken.None);
        cluster.Apply(sidecar => sidecar with { Storage = 1, Raft = 2 });
        var control = new MemoryControl(cluster) { Position = _ => new LogPosition(10, applied) };
        var archive = new SidecarArchive(control, new RunClock(new FastTime(50)));

        Assert.That(await archive.SettleFirstAsync(cluster.Nodes[0], CancellationToken.None), Is.EqualTo(misses));
    }

    private void AddApplied(params ulong[] indexes)
    {
        foreach (var index in indexes)
        {
            Add(index);
            _archive.Confirm("n1", index);
        }
    }

    /// <summary>Each index brings a new storage key.</summary>
    private void Add(ulong index) => _archive.Add("n1", new MemoryCluster.MemorySidecar(index, (uint)index, 2, false, 0).ToBytes());
}
