using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>What a kill leaves, restored clusters, and keys under the KEK.</summary>
internal sealed class CopiesTests
{
    [Test]
    public void A_leftover_may_repeat_a_row_but_not_reuse_its_nonce(
        [Values(
            "fsm-snap/elastickv-etcd-snapshot-1",
            "fsm-snap/1.fsm.tmp",
            "fsm.db-sst-checkpoint-1/000002.log",
            "fsm.db-sst-ingest-1/000004.sst",
            "fsm.db-sst-receive-1/000000.sst")] string path,
        [Values] bool isReused)
    {
        var row = Sketch.Sealed("k", 7, body: isReused ? [2] : [1]);
        var table = ForgedTable.Of([row], format: 4);
        var content = path.Split('/')[1] switch
        {
            "1.fsm.tmp" => ForgedSnapshot.OfTables(7, table)[..^70],
            "000002.log" => Sketch.StoreLog(2, 1, row),
            "000004.sst" => table,
            "000000.sst" => table[..^70],
            _ => ForgedSnapshot.Of([row])[..^4],
        };
        var node = Sketch.Node("n1").WithSnapshot(150, Sketch.Sealed("k", 7));
        var before = Kinds(Sketch.Run(node));

        var added = Kinds(Sketch.Run(node.WithFile($"data/n1/{path}", content))).Except(before);

        Assert.That(added, isReused ? Is.EqualTo(["nonce-reused"]) : Is.Empty);
    }

    [Test]
    public void The_copy_of_a_repaired_log_is_compared([Values] bool isReused)
    {
        var broken = new ForgedWal().Entry(2, 250, Sketch.Put(250, isReused ? "b" : "a", [1]).Data).ToArray();
        var node = Sketch.Node("n1", Sketch.Put(250, "a", [1])).WithFile($"{Sketch.Wal}.broken", broken);

        Assert.That(Kinds(Sketch.Run(node)).Contains("nonce-reused"), Is.EqualTo(isReused));
    }

    [Test]
    public void Two_keys_may_not_be_wrapped_with_one_nonce([Values] bool isInLog)
    {
        var cluster = new ForgedCluster();
        var twin = Sealer.Wrap(cluster.Kek, cluster.Keys[3], cluster.Wrapped[1][..12]);
        if (isInLog)
            cluster["n1"].Log.Insert(0, Sketch.Entry(2, ForgedCluster.Rotation(1, 3, 1, twin, cluster["n1"])));
        else
            cluster.Wrapped[3] = twin;

        var found = new NonceChecker().Check(cluster.Run(), CancellationToken.None).Findings;

        Assert.That(found.Single(finding => finding.Kind == "nonce-reused").Variant, Is.EqualTo("under the KEK"));
    }

    [Test]
    public void A_restored_cluster_forks_the_log_but_may_not_reuse_nonces()
    {
        var source = Sketch.Node("n1", Proposal("a", term: 2)).Image("last");
        var restored = Founded(Proposal("b", term: 3)).Image("last");

        Assert.That(Kinds(Sketch.RunOf(source, restored)), Has.Member("log-differs"));
        Assert.That(
            Kinds(Sketch.RunOf(source, restored with { Cluster = "restored" })),
            Has.Member("nonce-reused").And.No.Member("log-differs"));
    }

    [TestCase("b", 3UL, 250UL)]
    [TestCase("a", 3UL, 0UL)]
    [TestCase("b", 2UL, 0UL)]
    public void A_member_that_joined_by_snapshot_is_not_a_restored_cluster(string key, ulong term, ulong index) =>
        Assert.That(
            RestoredClusters.FindIndexes(
                [Sketch.Node("n1", Proposal("a", term)).Image("last"), Founded(Proposal(key, term)).Image("last")]),
            Is.EqualTo([0UL, index]));

    private static ForgedEntry Proposal(string key, ulong term) => new(term, 251, Sketch.Put(251, key, [1]).Data);

    private static ForgedNode Founded(ForgedEntry first) =>
        Sketch.Node("n2", new(2, 250, []) { IsSnapshot = true }, new(2, 250, []) { Commit = 250 }, first);

    private static List<string> Kinds(RunRecord run) =>
        [.. DiskAudit.Run(run, CancellationToken.None).SelectMany(result => result.Findings, (_, found) => found.Kind)];
}
