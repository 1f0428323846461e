using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class ReplicaCheckerTests
{
    private readonly ForgedCluster _cluster = new();

    [Test]
    public void Replicas_that_seal_the_same_values_differently_are_equal()
    {
        var result = Check();

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
            Assert.That(result.Looked["state-pairs"], Is.EqualTo(4), "two snapshots of two other nodes");
            Assert.That(result.Looked["rows-compared"], Is.EqualTo(2 * (20 + 40 + 6 + 12)));
        });
    }

    [Test]
    public void A_row_that_one_node_lacks_is_named()
    {
        var rows = _cluster["n3"].Snapshots[ForgedCluster.LastSnapshot];
        rows.Remove(_cluster["n3"].Row("k0225"));

        Assert.That(Expect().Message, Does.Contain("k0225").And.Contain("is on n1, but not on n3").And.Contain("at index 400"));
    }

    [Test]
    public void A_second_loss_is_also_shown_without_the_replica_that_has_the_first()
    {
        foreach (var (node, key) in new[] { ("n1", "k0055"), ("n3", "k0225") })
            _cluster[node].Snapshots[ForgedCluster.LastSnapshot].Remove(_cluster[node].Row(key));

        Assert.That(
            Check().Violations.Where(found => found is { Node: not "n1", OtherNode: not "n1" })
                .Select(found => found.Message),
            Has.One.Items.And.All.Match("k0225.* is on n2, but not on n3"));
    }

    [Test]
    public void Differing_values_are_reported()
    {
        Reseal("n3", 225, Sealer.StringBody([1, 2, 3]), expireAt: 0);

        Assert.That(Expect().Message, Does.Contain("different values"));
    }

    [Test]
    public void Differing_expiries_are_reported()
    {
        var value = _cluster.Canaries.First(canary => canary.Key == "k0225").Value;
        Reseal("n3", 225, Sealer.StringBody(value.Span), expireAt: 77);

        Assert.That(Expect().Message, Does.Contain("expires at 0 on one and at 77"));
    }

    [Test]
    public void A_row_that_is_deleted_on_one_node_only_is_named()
    {
        _cluster["n3"].Row("k0225").Value = Sealer.Tombstone("x", 1).Value;

        Assert.That(Expect().Message, Does.Contain("is deleted on one"));
    }

    [Test]
    public void A_registry_row_that_differs_is_named()
    {
        _cluster["n3"].Snapshots[ForgedCluster.LastSnapshot].First(row => row.Key[0] == '!' && row.Key[1] == 'e').Value[11] = 9;

        Assert.That(Expect().Message, Does.Contain("!encryption|writers|"));
    }

    [Test]
    public void Versions_older_than_what_a_node_retains_may_be_gone()
    {
        var rows = _cluster["n3"].Snapshots[ForgedCluster.LastSnapshot];
        rows.Remove(_cluster["n3"].Row("k0055"));
        rows.Add(new ForgedRow("_meta_min_retained_ts"u8.ToArray(), ForgedSnapshot.Little(ForgedCluster.TimestampAt(60))));

        Assert.That(Check().Verdict, Is.EqualTo(Verdict.Valid));
    }

    [Test]
    public void Without_two_states_to_compare_the_verdict_is_unknown()
    {
        foreach (var node in _cluster.Nodes)
            node.Snapshots.Clear();

        var result = Check();

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(result.Findings.Single().Kind, Is.EqualTo("nothing-compared"));
    }

    [Test]
    public void Pebble_stores_are_put_together_from_their_logs_and_compared()
    {
        var row = Sealer.Clear("!redis|str|a", 7, [1]);
        var run = TestRun.Of([StoreOf("n1", row), StoreOf("n2", Sealer.Clear("!redis|str|a", 7, [2]))], [], [Phase.Phase0]);

        var result = new ReplicaChecker().Check(run, CancellationToken.None);

        Assert.That(result.Findings.Single().Message, Does.Contain("!redis|str|a").And.Contain("different values"));
    }

    [Test]
    public void Stores_at_different_indexes_may_lag_but_a_difference_is_inconclusive()
    {
        var old = Sealer.Clear("!redis|str|a", 7, [1]);
        var young = Sealer.Clear("!redis|str|b", 900, [1]);
        var ahead = TestRun.Of([StoreOf("n1", [old], index: 5), StoreOf("n2", [old, young], index: 6)], [], [Phase.Phase0]);
        var apart = TestRun.Of([StoreOf("n1", [], index: 5), StoreOf("n2", [old, young], index: 6)], [], [Phase.Phase0]);

        Assert.That(new ReplicaChecker().Check(ahead, CancellationToken.None).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(new ReplicaChecker().Check(apart, CancellationToken.None).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void The_log_decides_between_stores_at_different_indexes()
    {
        var run = Sketch.Run(CreateNode("n1", value: 2, index: 2), CreateNode("n2", value: 1, index: 3));

        var result = new ReplicaChecker().Check(run, CancellationToken.None);

        Assert.That(result.Violations.Select(one => (one.Kind, one.Node)), Is.EqualTo([("log-not-applied", "n1")]));

        static ForgedNode CreateNode(string name, byte value, ulong index) => Sketch.Node(name, Sketch.Put(2, "a", [1]))
            .WithStore(Sealer.Clear("a", Sketch.Version(2), [value]), Sketch.Applied(index));
    }

    [TestCase(2UL, ExpectedResult = 0)]
    [TestCase(4UL, ExpectedResult = 1)]
    public int A_registry_row_may_differ_only_if_a_key_entry_follows_the_last_write(ulong applied)
    {
        var registry = _cluster["n3"].Snapshots[ForgedCluster.LastSnapshot].First(row => row.Key is [0x21, 0x65, ..]);
        var run = Sketch.Run(CreateNode("n1", registry), CreateNode("n2"));

        return new ReplicaChecker().Check(run, CancellationToken.None).Violations
            .Count(one => one.Kind == "replica-differs");

        ForgedNode CreateNode(string name, params ForgedRow[] rows) => Sketch
            .Node(name, Sketch.Put(2, "a", [1]), Sketch.Entry(3, ForgedCluster.Registration(1, 7, 0)))
            .WithStore([Sealer.Clear("a", Sketch.Version(2), [1]), Sketch.Applied(applied), .. rows]);
    }

    private static DiskImage StoreOf(string node, ForgedRow row) => StoreOf(node, [row], index: 5);

    private static DiskImage StoreOf(string node, ForgedRow[] rows, ulong index)
    {
        var log = new ForgedPebbleLog(4);
        log.Batch(1, [.. rows.Select(row => (row.Key, row.Value)), ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(index)),
            ("_meta_last_commit_ts"u8.ToArray(), ForgedSnapshot.Little(100))]);
        return new Disk(node).With($"data/{node}/fsm.db/000004.log", log.ToArray()).Image;
    }

    private void Reseal(string node, ulong index, byte[] body, ulong expireAt)
    {
        var key = "!redis|str|" + ForgedCluster.KeyAt(index);
        _cluster[node].Row(ForgedCluster.KeyAt(index)).Value =
            Sealer.Sealed(_cluster.Keys[1], 1, _cluster[node].NextNonce(), key, ForgedCluster.TimestampAt(index), body, expireAt).Value;
    }

    private CheckResult Check() => new ReplicaChecker().Check(_cluster.Run(), CancellationToken.None);

    private Finding Expect()
    {
        var result = Check();
        Assert.That(result.Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(result.Findings.Select(finding => finding.Kind), Is.EqualTo(new[] { "replica-differs" }));
        return result.Findings[0];
    }
}
