using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Keys;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

internal class StartChangeTests
{
    private static readonly ImmutableArray<string> Line = ["--raftId", "n1", "--raftBootstrap", "--encryption-enabled", "--kekFile", "kek", "--encryptionSidecarPath", "keys.json"];

    [Test]
    public void A_flag_is_left_out_with_its_value() =>
        Assert.That(new StartChange { Without = ["encryption-enabled", "kekFile"] }.Apply(Line), Is.EqualTo(["--raftId", "n1", "--raftBootstrap", "--encryptionSidecarPath", "keys.json"]));

    [Test]
    public void A_joining_node_gets_join_members_instead_of_bootstrap_flags() =>
        Assert.That(
            new StartChange { Joins = true }.Apply(["--raftId", "n1", "--raftBootstrapMembers", "n1=a:1,n2=b:1", "--raftBootstrap", "--kekFile", "kek"]),
            Is.EqualTo(["--raftId", "n1", "--raftJoinMembers", "n1=a:1,n2=b:1", "--kekFile", "kek"]));

    [TestCase(null, "kek", null)]
    [TestCase(KekFiles.Both, "kek", "next")]
    [TestCase(KekFiles.Next, "next", null)]
    public void A_node_is_given_the_keks_that_the_change_names_and_keeps_them(KekFiles? keks, string first, string? second)
    {
        var node = new StartChange { Joins = true }.InheritFrom(new StartChange { Keks = keks }).Apply(NodeCommandLineTests.Settings with { KekFile = "kek", NextKekFile = "next" });

        Assert.That((node.KekFile, node.NextKekFile), Is.EqualTo((first, second)));
    }

    [Test]
    public void Changing_the_node_id_also_renames_it_in_the_member_list()
    {
        var node = NodeCommandLineTests.Settings;
        var renamed = new StartChange { Id = "somebody" }.Apply(node);

        Assert.Multiple(() =>
        {
            Assert.That(renamed.Id, Is.EqualTo("somebody"));
            Assert.That(renamed.Members.Select(member => member.Id), Is.EqualTo(node.Members.Select(member => member.Id == node.Id ? "somebody" : member.Id)));
        });
    }

    [Test]
    public void Without_a_change_the_line_stays_as_it_is() => Assert.That(new StartChange().Apply(Line), Is.EqualTo(Line));
}
