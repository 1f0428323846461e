using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>A node that was behind gets the keys with a snapshot, and seals with them what the log held before the cutover.</summary>
internal sealed class CatchingUpTests
{
    private const string Early = "sealed-too-early";
    private const ulong Behind = 55;
    private const ulong LastClear = 59;

    [Test]
    public void A_lagging_node_may_encrypt_old_rows_after_installing_a_snapshot() =>
        Assert.That(Violations(cluster => Seal(cluster, cluster["n2"], Behind, LastClear)), Is.Empty);

    [Test]
    public void Cleartext_from_a_later_snapshot_does_not_count_against_a_lagging_node() =>
        Assert.That(Violations(cluster => Seal(cluster, cluster["n2"], Behind, LastClear), hasOtherSnapshot: true), Is.Empty);

    [Test]
    public void Rows_encrypted_too_early_on_all_nodes_are_a_violation() =>
        Assert.That(
            Violations(cluster => Array.ForEach(cluster.Nodes, node => Seal(cluster, node, Behind, LastClear)))
                .Distinct(),
            Is.EquivalentTo(new[] { (Early, "n1"), (Early, "n2"), (Early, "n3") }));

    [Test]
    public void An_early_encrypted_row_followed_by_cleartext_is_a_violation() =>
        Assert.That(Violations(cluster => Seal(cluster, cluster["n2"], Behind, Behind)).Distinct(), Is.EqualTo(new[] { (Early, "n2") }));

    [TestCase("n1")]
    [TestCase("n3")]
    public void Cleartext_in_another_snapshot_of_the_lagging_node_is_not_a_violation(string behind) =>
        Assert.That(Violations(cluster => Seal(cluster, cluster[behind], Behind, LastClear), hasOtherSnapshot: true), Is.Empty);

    /// <summary>No other node shows that it could have been in clear.</summary>
    [Test]
    public void Cleartext_copies_on_the_same_node_do_not_justify_early_encryption() => Assert.That(
        Violations(
            cluster =>
            {
                Array.ForEach(cluster.Nodes, node => Seal(cluster, node, Behind, LastClear));
                cluster["n1"].Snapshots.Remove(ForgedCluster.FirstSnapshot);
                cluster["n3"].Snapshots.Remove(ForgedCluster.FirstSnapshot);
            },
            hasOtherSnapshot: true).Select(found => found.Node).Distinct(),
        Does.Contain("n2"));

    [Test]
    public void Rows_that_a_snapshot_copied_from_a_node_that_was_behind_are_no_violation() => Assert.That(
        Violations(
            cluster =>
            {
                Seal(cluster, cluster["n3"], Behind, LastClear);
                for (var index = Behind; index <= LastClear; index++)
                {
                    var key = ForgedCluster.KeyAt(index);
                    cluster["n1"].Row(key).Value = cluster["n2"].Row(key).Value = cluster["n3"].Row(key).Value;
                }

                cluster["n1"].Snapshots.Remove(ForgedCluster.FirstSnapshot);
                cluster["n3"].Snapshots.Remove(ForgedCluster.FirstSnapshot);
            },
            hasOtherSnapshot: true),
        Is.Empty);

    /// <summary>It applied again what its store had lost: in a later epoch than the one in which it got the key. Epoch 0 is nobody's.</summary>
    [TestCase(2, false)]
    [TestCase(0, true)]
    public void A_restarted_node_may_encrypt_rows_that_it_held_in_cleartext(int epoch, bool isFound) => Assert.That(
        Violations(cluster => Array.ForEach(cluster.Nodes, node =>
        {
            node.Epoch = (ushort)epoch;
            Seal(cluster, node, Behind, LastClear);
            node.Epoch = 1;
        })),
        isFound ? Is.Not.Empty : Is.Empty);

    /// <summary>A node that rewrites old values notes how far it is.</summary>
    [Test]
    public void After_a_rewrite_all_old_rows_may_be_encrypted() => Assert.That(
        Violations(cluster =>
        {
            Array.ForEach(cluster.Nodes, node => Seal(cluster, node, Behind, LastClear));
            cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].Add(new ForgedRow([.. "!encryption|rewrite|cursor|"u8, 0, 0, 0, 3], new byte[3]));
        }),
        Is.Empty);

    private static void Seal(ForgedCluster cluster, ForgedNode node, ulong first, ulong last)
    {
        for (var index = first; index <= last; index++)
        {
            var key = "!redis|str|" + ForgedCluster.KeyAt(index);
            var value = cluster.Canaries.First(canary => canary.Key == ForgedCluster.KeyAt(index)).Value.Span;
            node.Row(ForgedCluster.KeyAt(index)).Value = Sealer.Sealed(cluster.Keys[1], 1, node.NextNonce(), key, ForgedCluster.TimestampAt(index), Sealer.StringBody(value)).Value;
        }
    }

    private static (string Kind, string? Node)[] Violations(Action<ForgedCluster> plant, bool hasOtherSnapshot = false)
    {
        var cluster = new ForgedCluster();
        foreach (var node in cluster.Nodes.Where(_ => !hasOtherSnapshot))
            node.Snapshots.Remove(ForgedCluster.FirstSnapshot);
        plant(cluster);
        return [.. new EnvelopeChecker().Check(cluster.Run(), CancellationToken.None).Findings.Where(finding => !finding.IsDoubt).Select(finding => (finding.Kind, finding.Node))];
    }
}
