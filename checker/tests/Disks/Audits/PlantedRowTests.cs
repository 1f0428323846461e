using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>Rows that all nodes have alike and that no list of values knows: only their place in the log tells that they are wrong.</summary>
internal sealed class PlantedRowTests
{
    private static readonly ulong Time = ForgedCluster.TimestampAt(225) + 7;

    private static readonly (string Name, string Kind, Func<ForgedCluster, ForgedNode, ForgedRow> Row, ulong Index)[] Plants =
    [
        ("clear value", "clear-after-cutover", (cluster, _) => Sealer.Clear("!redis|str|nobody", Time, Sealer.StringBody(cluster.Kek.AsSpan(0, 9))), 393),
        ("clear expiry", "clear-after-cutover", (_, _) => Sealer.Clear("!redis|ttl|nobody", Time, new byte[8]), 393),
        ("clear item of a list", "clear-after-cutover", (_, _) => Sealer.Clear("!lst|itm|nobody", Time, "an item"u8), 393),
        ("row under the old key", "rotated-key-used", (cluster, node) => Sealer.Sealed(cluster.Keys[1], 1, node.NextNonce(), "!lst|itm|nobody", Time, "an item"u8), 393),
        ("row that is sealed too early", "sealed-too-early", (cluster, node) => Sealer.Sealed(cluster.Keys[1], 1, node.NextNonce(), "!lst|itm|nobody", Time, "an item"u8), 90),
    ];

    [TestCaseSource(nameof(Names))]
    public void A_row_planted_in_a_Pebble_log_is_detected_on_every_node(string name)
    {
        var (_, kind, row, index) = Plants.Single(plant => plant.Name == name);
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Extra[$"data/{node.Name}/fsm.db/000004.log"] = StoreOf(node, row(cluster, node), index);

        // Nor does the log write them.
        string[] nodes = ["n1", "n2", "n3"];
        Assert.That(Violations(cluster), Is.EquivalentTo(nodes.SelectMany(node => new[] { (kind, node), ("row-not-logged", node) })));
    }

    [Test]
    public void A_cleartext_snapshot_row_is_dated_by_the_log_and_detected()
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Snapshots[ForgedCluster.LastSnapshot].Add(Sealer.Clear("!redis|ttl|nobody", ForgedCluster.TimestampAt(225), new byte[8]));

        Assert.That(Violations(cluster), Is.EquivalentTo(new[] { ("clear-after-cutover", "n1"), ("clear-after-cutover", "n2"), ("clear-after-cutover", "n3") }));
    }

    [Test]
    public void A_store_of_Pebble_that_wrote_a_row_again_is_valid()
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Extra[$"data/{node.Name}/fsm.db/000004.log"] = StoreOf(node, node.Row(ForgedCluster.KeyAt(325)), 393);

        Assert.That(Violations(cluster), Is.Empty);
    }

    [Test]
    public void A_value_that_differs_from_the_log_is_detected_even_if_all_nodes_agree()
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes)
            node.Row(ForgedCluster.KeyAt(55)).Value = Sealer.Clear("", 0, Sealer.StringBody(cluster.Canaries[7].Value.Span)).Value;

        Assert.That(Violations(cluster).Where(found => found.Kind == "log-not-applied"), Has.Exactly(3).Items);
    }

    [Test]
    public void Committed_entries_that_differ_are_found([Values] bool inTerm)
    {
        var cluster = new ForgedCluster();
        if (inTerm)
            cluster["n2"].Log.Where(entry => entry.Index <= 52).ToList().ForEach(entry => entry.Term = 1);
        else
            cluster["n2"].Entry(55).Data[^1] ^= 1;

        Assert.That(Violations(cluster).Select(found => found.Kind), Does.Contain("log-differs"));
    }

    private static IEnumerable<string> Names => Plants.Select(plant => plant.Name);

    /// <summary>Everything that the node's last snapshot holds, and behind it a batch of one row.</summary>
    private static byte[] StoreOf(ForgedNode node, ForgedRow row, ulong index)
    {
        var rows = node.Snapshots[ForgedCluster.LastSnapshot];
        return new ForgedPebbleLog(4)
            .Batch(1, [.. rows.Select(held => (held.Key, held.Value))])
            .Batch((ulong)rows.Count + 1, [(row.Key, row.Value), ("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(index))])
            .Batch((ulong)rows.Count + 9, [("_meta_applied_index"u8.ToArray(), ForgedSnapshot.Little(ForgedCluster.LastSnapshot))])
            .ToArray();
    }

    private static IEnumerable<(string Kind, string? Node)> Violations(ForgedCluster cluster) => DiskAudit.Run(cluster.Run(), CancellationToken.None)
        .SelectMany(result => result.Findings).Where(finding => !finding.IsDoubt).Select(finding => (finding.Kind, finding.Node));
}
