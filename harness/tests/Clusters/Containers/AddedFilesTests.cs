using Docker.DotNet.Models;
using Elastickv.Jepsen.Harness.Clusters.Containers;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Containers;

[Category("Slow")]
internal sealed class AddedFilesTests
{
    [Test]
    public void Only_the_files_of_the_node_itself_are_chosen() => Assert.That(
        AddedFiles.Choose(
            ["/run/kek", "/run/kek/a", "/run/kek2", "/var/x", "/tmp/a", "/tmp/a/spool", "/core.1", "/etc/hosts"],
            ["/run/kek", "/var/x/data"]),
        Is.EqualTo(["/run/kek2", "/tmp/a/spool"]));

    [TestCase("true", "")]
    [TestCase("mkdir /tmp/empty && mkfifo /tmp/pipe && echo a | tee /tmp/a /root/b /c", "tmp/a root/b c")]
    public async Task Files_created_by_a_container_are_captured(string script, string paths)
    {
        using var engine = await RealEngine.ConnectAsync();
        using var folder = new TestFolder();
        var expected = paths.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var labels = new RunLabels();
        var spec = new CreateContainerParameters
        {
            Image = DockerClusterOptions.DefaultToolbox,
            Cmd = ["sh", "-c", script],
            User = "0:0",
            Labels = labels.Of(),
            HostConfig = new HostConfig { NetworkMode = "none" },
        };
        var id = await engine.Containers.CreateAsync(labels.Name("writer"), spec, default);
        try
        {
            await engine.Containers.StartAsync(id, default);
            await engine.Containers.WaitAsync(id, default);
            var added = new AddedFiles(engine, folder.At("node"));

            await added.CollectAsync(id, default);
            added.MoveTo(folder.At("capture"));

            Assert.That(added.CollectionError, Is.Null);
            Assert.That(
                Directory.GetFiles(folder.Path, "*", SearchOption.AllDirectories),
                Is.EquivalentTo(expected.Select(path => folder.At($"capture/elsewhere/1/{path}"))));
        }
        finally
        {
            await new Leftovers(engine).RemoveAsync(labels, default);
        }
    }
}
