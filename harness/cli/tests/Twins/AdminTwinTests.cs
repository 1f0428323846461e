using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;

namespace Elastickv.Jepsen.Cli.Tests.Twins;

[TestFixture]
internal sealed class AdminTwinTests
{
    [Test]
    public async Task A_lifecycle_uses_reflection_and_masks_what_belongs_to_one_cluster()
    {
        using var folder = new TestFolder();
        var reader = TableReader.ReadShipped();
        reader.Add("mine", """
            protocol admin
            section mine
            first grpc.reflection.v1alpha.ServerReflection.ServerReflectionInfo {"list_services":"*"}
            first EncryptionAdmin.BootstrapEncryption {${deks},${ids},${batch}}
            first RaftAdmin.Configuration {}
            first RESTART without kekFile
            """);
        var lifecycle = Lifecycle.List(reader.Tables[^1], new SeededRandom(1)).Single(one => one.Name == "mine");
        var node = new RunSubject(RunSubject.ProcessDriver, BuiltPrograms.Node);

        var replies = await new AdminTwin(node, RandomPlans.Defaults, folder.At("cluster"))
            .SendAsync(lifecycle.Sequence, Placeholders.ShownNamespace, default);

        Assert.That(replies[1].Text, Does.Contain("{\"name\":\"RaftAdmin\"}"));
        Assert.That(replies[2].Text, Is.EqualTo("""{"body":{"applied_index":"*"}}"""));
        Assert.That(replies[3].Text, Does.Contain("\"address\":\"n1:group1\""));
        Assert.That(replies[4].Text, Does.Contain("StartRefused"));
    }
}
