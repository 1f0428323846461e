using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>What all nodes have alike, or lack alike, and no entry of the log explains. Each thing is sealed, numbered and placed as it should be, and no list of values knows it.</summary>
internal sealed class PlantedOutsideLogTests
{
    private const ulong Last = ForgedCluster.LastSnapshot;
    private static readonly ulong Time = ForgedCluster.TimestampAt(390) + 7;

    private static readonly (string Name, string Kind, Action<ForgedCluster, ForgedNode> Plant)[] Plants =
    [
        ("sealed row", "row-not-logged", (cluster, node) => node.Snapshots[Last].Add(Sealer.Sealed(cluster.Keys[3], 3, node.NextNonce(), "!lst|itm|nobody", Time, "an item"u8))),
        (
            "sealed row with the version of another",
            "row-not-logged",
            (cluster, node) => node.Snapshots[Last].Add(
                Sealer.Sealed(
                    cluster.Keys[3],
                    3,
                    node.NextNonce(),
                    "!lst|itm|nobody",
                    ForgedCluster.TimestampAt(325),
                    "an item"u8))),
        ("tombstone", "row-not-logged", (_, node) => node.Snapshots[Last].Add(Sealer.Tombstone("!redis|str|nobody", Time))),
        ("clear row in all snapshots", "row-not-logged", (_, node) =>
        {
            foreach (var rows in node.Snapshots.Values)
                rows.Add(Sealer.Clear("!lst|itm|nobody", ForgedCluster.TimestampAt(52) + 7, "an item"u8));
        }),
        ("writer in the registry", "registry-not-logged", (_, node) => node.Snapshots[Last].Add(ForgedCluster.Registry(3, FullNodeId.Short(FullNodeId.Of("n9")), FullNodeId.Of("n9"), 1, 1))),
        ("version that is lost beside another of its entry", "log-not-applied", (cluster, node) => node.Entry(325).Data = WithMore(cluster, 325)),
        ("entry that left nothing", "part-missing", (_, node) => node.Snapshots[Last].Remove(node.Row(ForgedCluster.KeyAt(325)))),
    ];

    [TestCaseSource(nameof(Names))]
    public void Each_violation_planted_outside_the_log_is_detected_on_every_node(string name)
    {
        var (_, kind, plant) = Plants.Single(plant => plant.Name == name);
        var cluster = new ForgedCluster();
        cluster.FillLog();
        Array.ForEach(cluster.Nodes, node => plant(cluster, node));

        Assert.That(Findings(cluster).Where(finding => finding.Kind == kind).Select(finding => finding.Node).Distinct(), Is.EquivalentTo(new[] { "n1", "n2", "n3" }));
    }

    [Test]
    public void A_cluster_without_planted_violations_has_no_findings()
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();

        Assert.That(Findings(cluster), Is.Empty);
    }

    [Test]
    public void A_row_is_not_reported_as_unlogged_when_the_log_has_a_gap()
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();
        foreach (var node in cluster.Nodes)
        {
            node.Log.RemoveAll(entry => entry.Index == 390);
            node.Snapshots[Last].Add(Sealer.Tombstone("!redis|str|nobody", Time));
        }

        Assert.That(Findings(cluster).Select(finding => finding.Kind), Does.Not.Contain("row-not-logged"));
    }

    /// <summary>What an entry writes, and an item that no node has.</summary>
    private static byte[] WithMore(ForgedCluster cluster, ulong index)
    {
        var value = cluster.Canaries.Single(canary => canary.Key == ForgedCluster.KeyAt(index)).Value;
        var request = ForgedRequest.Of("!redis|str|" + ForgedCluster.KeyAt(index), ForgedCluster.TimestampAt(index), Sealer.StringBody(value.Span), ("!lst|itm|nobody", [1, 2, 3]));
        return Sealer.Proposal(index, Sealer.RaftEnvelope(cluster.Keys[4], 4, Sealer.Nonce(cluster.Nodes[0].ShortId, 1, 7_000), request));
    }

    private static IEnumerable<string> Names => Plants.Select(plant => plant.Name);

    private static List<(string Kind, string? Node, string Message)> Findings(ForgedCluster cluster) =>
        [.. DiskAudit.Run(cluster.Run(), CancellationToken.None).SelectMany(result => result.Findings).Select(finding => (finding.Kind, finding.Node, finding.Message))];
}
