using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>Things that are each in order and do not fit to what was before them: to the log, to a rotation, to the node's own past.</summary>
internal sealed class PlantedOrderTests
{
    private static readonly (string Name, string Kind, Action<ForgedCluster> Plant)[] Plants =
    [
        ("rotation that nobody heeds", "rotation-without-effect", cluster => Each(320, 329, index => Reseal(cluster, index, 2, Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 2_000 + index)))),
        ("leader that goes on under the old key", "rotation-without-effect", cluster => GoOn(cluster, isTold: true)),
        ("entry under a key that is yet to come", "key-too-early", cluster => Reseal(cluster, 225, 4, cluster.NextRaftNonce())),
        ("count that begins again", "counter-fell", cluster => Reseal(cluster, 222, 2, Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 2_000))),
        ("epoch that goes back", "epoch-fell", cluster => Reseal(cluster, 222, 2, Sealer.Nonce(cluster.Nodes[0].ShortId, 2, 1))),
        ("count 0", "nonce-zero", cluster => Rows(cluster, "n2", 225, 225, (node, _) => Sealer.Nonce(node.ShortId, 1, 0))),
        ("ciphertexts of another node", "shared-ciphertext", cluster => { Rows(cluster, "n2", 120, 129, Foreign); Rows(cluster, "n2", 220, 229, Foreign); }),
        ("snapshots of version 1", "snapshot-header", cluster => cluster["n2"].HeaderCutover = 0),
        ("snapshots with another cutover", "snapshot-header", cluster => cluster["n2"].HeaderCutover = 201),
        ("snapshots with a cutover far away", "snapshot-header", cluster => cluster["n2"].HeaderCutover = 1UL << 63),
        (
            "snapshot by another name",
            "snapshot-header",
            cluster => cluster["n2"].Snapshots[ForgedCluster.LastSnapshot].Single(
                row => row.Key.AsSpan().SequenceEqual("_meta_applied_index"u8)).Value =
                ForgedSnapshot.Little(401)),
        ("old key active on all nodes", "sidecar-not-as-logged", cluster => Edit(cluster, "\"storage\": 3", "\"storage\": 1")),
        ("old raft key active on all nodes", "sidecar-not-as-logged", cluster => Edit(cluster, "\"raft\": 4", "\"raft\": 2")),
        ("another raft cutover on all nodes", "sidecar-not-as-logged", cluster => Edit(cluster, "cutover_index\": 200", "cutover_index\": 201")),
        ("another storage cutover on all nodes", "sidecar-not-as-logged", cluster => Edit(cluster, "cutover_index\": 100", "cutover_index\": 101")),
        ("applied index behind on all nodes", "sidecar-not-as-logged", cluster => Edit(cluster, "\"raft_applied_index\": 301", "\"raft_applied_index\": 300")),
        ("registry row lost on all nodes", "registry-lost", cluster => Array.ForEach(cluster.Nodes, node => node.Snapshots[ForgedCluster.LastSnapshot].RemoveAll(row =>
            row.Key.AsSpan().SequenceEqual(ForgedCluster.Registry(3, cluster.Nodes[0].ShortId, 0, 0, 0).Key)))),
        ("present epoch not registered", "registry-missing", cluster => cluster["n2"].SidecarEdits!.Add(("\"local_epoch\": 1", "\"local_epoch\": 2"))),
    ];

    [TestCaseSource(nameof(Names))]
    public void Each_planted_ordering_violation_is_detected(string name)
    {
        var (_, kind, plant) = Plants.Single(plant => plant.Name == name);
        var cluster = new ForgedCluster();
        plant(cluster);

        Assert.That(Kinds(cluster), Does.Contain(kind));
    }

    [Test]
    public void A_leader_may_use_the_old_key_until_it_learns_that_the_rotation_is_committed()
    {
        var cluster = new ForgedCluster();
        GoOn(cluster, isTold: false);

        Assert.That(Kinds(cluster), Does.Not.Contain("rotation-without-effect"));
    }

    /// <summary>Its sidecar was rebuilt from a peer's that was past the cutover, before it had applied that itself.</summary>
    [Test]
    public void A_snapshot_from_before_the_cutover_may_carry_it_already()
    {
        var cluster = new ForgedCluster();
        cluster["n2"].HeaderCutover = ForgedCluster.RaftCutover;

        Assert.That(Kinds(cluster), Is.Empty);
    }

    private static IEnumerable<string> Names => Plants.Select(plant => plant.Name);

    private static IEnumerable<string> Kinds(ForgedCluster cluster) => DiskAudit.Run(cluster.Run(), CancellationToken.None).SelectMany(result => result.Findings).Select(finding => finding.Kind);

    private static void Each(ulong first, ulong last, Action<ulong> change)
    {
        for (var index = first; index <= last; index++)
            change(index);
    }

    private static void Reseal(ForgedCluster cluster, ulong index, uint keyId, byte[] nonce)
    {
        var value = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(index)).Value;
        foreach (var node in cluster.Nodes)
            node.Entry(index).Data = Sealer.Proposal(index, Sealer.RaftEnvelope(cluster.Keys[keyId], keyId, nonce, ForgedCluster.Request(index, value.Span)));
    }

    private static void Rows(ForgedCluster cluster, string name, ulong first, ulong last, Func<ForgedNode, ulong, byte[]> nonce, uint keyId = 1) => Each(first, last, index =>
    {
        var body = Sealer.StringBody(cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(index)).Value.Span);
        cluster[name].Row(ForgedCluster.KeyAt(index)).Value =
            Sealer.Sealed(cluster.Keys[keyId], keyId, nonce(cluster[name], index), "!redis|str|" + ForgedCluster.KeyAt(index), ForgedCluster.TimestampAt(index), body).Value;
    });

    private static byte[] Foreign(ForgedNode node, ulong index) => Sealer.Nonce((ushort)Checker.Formats.Envelopes.FullNodeId.Of("n1"), 1, 70_000 + index);

    private static void Edit(ForgedCluster cluster, string from, string to)
    {
        foreach (var node in cluster.Nodes)
            node.SidecarEdits!.Add((from, to));
    }

    /// <summary>The proposer seals 300 entries more under the key before; its hard state may tell by then that the rotation is committed.</summary>
    private static void GoOn(ForgedCluster cluster, bool isTold)
    {
        foreach (var node in cluster.Nodes)
        {
            node.Log.Add(new ForgedEntry(2, 0, []) { Commit = isTold ? 330UL : 299UL });
            for (ulong index = 401; index <= 700; index++)
                node.Log.Add(
                    new ForgedEntry(
                        2,
                        index,
                        Sealer.Proposal(
                            index,
                            Sealer.RaftEnvelope(
                                cluster.Keys[2],
                                2,
                                Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 2_000 + index),
                                [2, 0, 0, 0, 0, 0, 0, 0, 1]))));
        }
    }
}
