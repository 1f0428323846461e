using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Keys;

internal sealed class NodeIdentitiesTests
{
    [TestCase("host", "data/n1/group-1/wal/f", false, "n1")]
    [TestCase("host", "group-1/wal/f", false, "group-1")]
    [TestCase("host", "n1/wal/f", false, "n1")]
    [TestCase("host", "wal/f", false, "host")]
    [TestCase("host", "n1/wal/f", true, "n1")]
    [TestCase("n2", "copy/wal/f", true, "n2")]
    [TestCase("n2", "wal/f", true, "n2")]
    [TestCase("n9", "n9/wal/f", true, "n9")]
    public void The_folder_name_identifies_the_node_unless_only_the_given_name_is_a_member(string given, string path, bool hasMembers, string raftId) =>
        Assert.That(Identify(given, path, hasMembers), Is.EqualTo(new NodeIdentity(raftId)));

    [TestCase("wal/f", true, "'host' (its members are n1, n2)")]
    [TestCase("copy/wal/f", true, "'host' or 'copy' (the name of its folder) (its members are n1, n2)")]
    [TestCase("copy/wal/f", false, "'host' or 'copy' (the name of its folder)")]
    public void A_name_in_neither_the_member_list_nor_the_registry_is_reported(string path, bool hasMembers, string names)
    {
        var doubt = $"cannot tell which node the disk given as host belongs to: the cluster has no member {names}. Pass it under its raft id, as --disk RAFTID=PATH";

        Assert.That(Identify("host", path, hasMembers, hasRegistry: !hasMembers), Is.EqualTo(new NodeIdentity("host", doubt, IsKnown: false)));
    }

    [Test]
    public void A_disk_given_under_the_name_of_another_member_is_inconclusive() =>
        Assert.That(
            Identify("n2", "n1/wal/f", hasMembers: true).Doubt,
            Does.Contain("as n2").And.Contain("belongs to n1").And.Contain("folder name"));

    [Test]
    public void One_disk_given_under_two_names_is_reported()
    {
        var image = Sketch.Node("n1").Image("final");
        var run = Sketch.RunOf(image, image with { Node = "copy" }) with { PhasesReached = [Phase.Bootstrapped] };

        var found = new RegistryChecker().Check(run, CancellationToken.None).Findings[0];

        Assert.That((found.Whereabouts(), found.Message), Is.EqualTo(("n1 final", "the disks given as copy and n1 all belong to n1, so comparing them proves nothing")));
    }

    private static NodeIdentity Identify(string given, string path, bool hasMembers, bool hasRegistry = false)
    {
        static byte[] Member(ReadOnlySpan<byte> name) => [.. new byte[8], 0, 0, 0, 2, .. name, 0, 0, 0, 0];
        var image = new Disk(given).With(path, [])
            .With(DataPaths.Peers, hasMembers
                ? [.. "EKVP"u8, 0, 0, 0, 1, .. new byte[8], 0, 0, 0, 2, .. Member("n1"u8), .. Member("n2"u8)] : [])
            .With(Sketch.Store, hasRegistry ? Sketch.StoreLog(4, 1, Sketch.Writer(1, "n1")) : []).Image;
        return new NodeIdentities(Sketch.RunOf(image))[image];
    }
}
