using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Local;

internal class MemoryFolderTests
{
    [Test]
    public async Task The_files_take_the_place_of_the_link_and_nothing_stays_in_memory()
    {
        using var run = TemporaryFolder.Create("test");
        var nodes = Path.Combine(run.Path, "nodes");
        if (MemoryFolder.TryCreate(nodes) is not { } memory)
            throw new IgnoreException("/dev/shm is missing or has less than 3 GiB free");
        Directory.CreateDirectory(Path.Combine(memory.Path, "n1"));
        await File.WriteAllTextAsync(Path.Combine(nodes, "n1", "node.log"), "started");

        await memory.DisposeAsync();

        Assert.That(Directory.Exists(memory.Path), Is.False);
        Assert.That(new DirectoryInfo(nodes).LinkTarget, Is.Null);
        Assert.That(await File.ReadAllTextAsync(Path.Combine(nodes, "n1", "node.log")), Is.EqualTo("started"));
    }
}
