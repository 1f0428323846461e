using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Jobs.Twins;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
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
        var replies = await SendAsync("""
            first grpc.reflection.v1alpha.ServerReflection.ServerReflectionInfo {"list_services":"*"}
            first EncryptionAdmin.BootstrapEncryption {${deks},${ids},${batch}}
            first RaftAdmin.Configuration {}
            first RaftAdmin.RemoveServer {"id":"n1","previous_index":65536}
            first RESTART without kekFile
            """);

        Assert.That(replies[1].Text, Does.Contain("{\"name\":\"RaftAdmin\"}"));
        Assert.That(replies[2].Text, Is.EqualTo("""{"body":{"applied_index":"*"}}"""));
        Assert.That(replies[3].Text, Does.Contain("\"address\":\"n1:group1\""));
        Assert.That(replies[4].Text, Does.Contain("previous_index").And.Not.Match("[0-9]"));
        Assert.That(replies[5].Text, Does.Contain("StartRefused"));
    }

    [Test]
    [Category("Slow")]
    public async Task A_restarted_node_leads_and_has_registered_before_the_next_call()
    {
        var replies = await SendAsync("""
            first ROLLOUT bootstrap enable-storage-envelope
            first RESTART
            first RaftAdmin.Status {}
            first EncryptionAdmin.GetSidecarState {}
            """);

        Assert.That(replies[3].Text, Does.Contain("\"leader_id\":\"n1\""));
        Assert.That(replies[4].Text, Does.Contain("\"writer_registry_for_caller\":{\"1\":1,"));
    }

    [Test]
    [Category("Slow")]
    public async Task A_restart_can_change_the_value_of_one_flag()
    {
        var replies = await SendAsync("first RESTART with kekFile=${*.missing|*}");

        Assert.That(replies[1].Text, Does.Contain("StartRefused"));
        Assert.That(replies[2].Text, Is.EqualTo("\"done\""));
    }

    private static async Task<List<Reply>> SendAsync(string rows)
    {
        using var folder = new TestFolder();
        var reader = TableReader.ReadShipped();
        reader.Add("mine", $"protocol admin\nsection mine\n{rows}");
        var section = AdminSequence.List(reader.Tables[^1], new SeededRandom(1)).Single(one => one.Name == "mine");
        var node = new RunSubject(RunSubject.ProcessDriver, BuiltPrograms.Node);
        return await new AdminTwin(node, RandomPlans.Defaults, folder.At("cluster"))
            .SendAsync(section.Sequence, Placeholders.ShownNamespace, default);
    }
}
