using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Processes;

internal sealed class TemporaryFolderTests
{
    [Test]
    public void Cleanup_removes_only_the_folders_of_dead_processes()
    {
        var left = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"elastickv-jepsen-999999999-1-test-{Guid.NewGuid():N}")).FullName;
        using var own = TemporaryFolder.Create("test");

        TemporaryFolder.RemoveLeftovers();

        Assert.That(Directory.Exists(left), Is.False);
        Assert.That(Directory.Exists(own.Path), Is.True);
    }
}
