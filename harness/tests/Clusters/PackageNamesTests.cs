using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

/// <summary>The Testcontainers package does not reference the checker, so it spells the node's names itself.</summary>
internal sealed class PackageNamesTests
{
    [TestCase(1, null, new[] { Flags.BootstrapMembers, Flags.KekFile })]
    [TestCase(2, "vault://key", new[] { Flags.Groups, Flags.GroupPeers, Flags.ShardRanges, Flags.KekUri })]
    public void Its_flags_are_those_of_the_checker(int groups, string? kekUri, string[] expected)
    {
        var own = new NodeAddresses("n1", [.. Enumerable.Repeat("a", groups)], "a", "a", "a", "a");
        var node = new NodeFlags
        {
            Own = own,
            Members = [own, own with { Id = "n2" }],
            MetricsAddress = "a",
            DataDirectory = "a",
            ShardRanges = _ => "a",
            SidecarPath = "a",
            KekFile = "a",
            KekUri = kekUri,
            NextKekFile = "a",
        };

        var flags = node.ToArguments(_ => true).Where(word => word.StartsWith('-')).Select(word => word[2..]).ToList();

        Assert.That(flags.Where(flag => Inventory.Shipped.Find(Topic.Flag, flag) is null), Is.Empty);
        Assert.That(flags, Is.SupersetOf(expected.Concat(
        [
            Flags.Enabled, Flags.SidecarPath, Flags.NextKekFile, Flags.Bootstrap, Flags.DynamoAddress, Flags.S3Address,
            Flags.SqsAddress, Flags.SqsMap,
        ])));
    }

    [Test]
    public void Its_sidecar_is_where_the_checker_looks()
    {
        Assert.That(Path.GetFileName(NodePaths.Sidecar), Is.EqualTo(DataPaths.Sidecar));
        Assert.That(Places.Of($"{NodePaths.SidecarDisk}/any"), Is.EqualTo(Place.Sidecar));
    }
}
