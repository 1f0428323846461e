using Elastickv.Jepsen.Checker.Disks.Replicas;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Replicas;

/// <summary>A node's store holds what its own snapshots hold, also where all nodes are wrong alike and the log does not reach back.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class OwnSnapshotTests
{
    private const ulong Written = 225;
    private static readonly string Key = ForgedCluster.KeyAt(Written);

    private readonly ForgedCluster _cluster = new();

    [Test]
    public void A_store_that_matches_its_snapshots_is_valid_and_the_pairs_are_counted()
    {
        var result = Check((_, rows) => rows);

        Assert.Multiple(() =>
        {
            Assert.That(result.Findings.Select(finding => finding.Message), Is.Empty);
            Assert.That(result.Looked["snapshots-compared-with-store"], Is.EqualTo(3 * 2));
        });
    }

    [Test]
    public void A_value_that_differs_between_store_and_snapshot_is_reported() => Expect("holds a different value", (node, rows) =>
    {
        var other = Sealer.Sealed(_cluster.Keys[1], 1, node.NextNonce(), "!redis|str|" + Key, ForgedCluster.TimestampAt(Written), Sealer.StringBody([1, 2, 3]));
        return rows.Select(row => row.Key.AsSpan().SequenceEqual(other.Key) ? other : row);
    });

    /// <summary>An item was written with the same version, and is still there.</summary>
    [Test]
    public void A_version_that_is_lost_beside_another_of_its_transaction_is_found()
    {
        foreach (var node in _cluster.Nodes)
            node.Snapshots[ForgedCluster.LastSnapshot].Add(Sealer.Sealed(_cluster.Keys[1], 1, node.NextNonce(), "!lst|itm|a", ForgedCluster.TimestampAt(Written), "an item"u8));

        Expect("no longer has it", (node, rows) => rows.Where(row => row != node.Row(Key)));
    }

    [Test]
    public void A_version_lost_with_its_whole_transaction_is_inconclusive()
    {
        foreach (var node in _cluster.Nodes)
            node.Extra[$"data/{node.Name}/raft-engine"] = "etcd\n"u8.ToArray();

        var result = Check((node, rows) => rows.Where(row => row != node.Row(Key)));

        Assert.That(
            result.Findings.Where(finding => finding.IsDoubt).Select(finding => (finding.Kind, finding.Node)),
            Is.EquivalentTo(new[] { ("part-missing", "n1"), ("part-missing", "n2"), ("part-missing", "n3") }));
    }

    private void Expect(string message, Func<ForgedNode, IEnumerable<ForgedRow>, IEnumerable<ForgedRow>> change)
    {
        var found = Check(change).Findings.Where(finding => finding.Kind == "snapshot-differs").ToList();

        Assert.That(found.Select(finding => finding.Node), Is.EquivalentTo(new[] { "n1", "n2", "n3" }));
        Assert.That(found.Select(finding => finding.Message), Has.All.Contains(message).And.All.Contains(Key));
    }

    /// <summary>Each node has a store of Pebble with the rows of its last snapshot, changed. No entry of the log tells of them.</summary>
    private CheckResult Check(Func<ForgedNode, IEnumerable<ForgedRow>, IEnumerable<ForgedRow>> change)
    {
        foreach (var node in _cluster.Nodes)
        {
            node.Log.RemoveAll(entry => entry.Index == Written);
            var rows = change(node, node.Snapshots[ForgedCluster.LastSnapshot]).Select(row => (row.Key, row.Value)).ToArray();
            node.Extra[$"data/{node.Name}/fsm.db/000004.log"] = new ForgedPebbleLog(4).Batch(1, rows).ToArray();
        }

        return new ReplicaChecker().Check(_cluster.Run(), CancellationToken.None);
    }
}
