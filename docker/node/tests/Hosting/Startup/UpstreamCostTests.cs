using Elastickv.Node.Configuration;
using Elastickv.Node.Hosting.Upstream;

namespace Elastickv.Node.Tests.Hosting.Startup;

internal sealed class UpstreamCostTests
{
    [TestCase(null, ExpectedResult = false)]
    [TestCase("upstream", ExpectedResult = true)]
    public bool The_space_of_the_logs_is_held_by_a_file_that_the_suite_does_not_see(string? variable)
    {
        using var directory = new TemporaryDirectory();
        var data = Directory.CreateDirectory(directory.File("data")).FullName;
        var options = new NodeOptions { RaftId = "n1", Address = "a:1", RedisAddress = "a:2", RaftDataDir = data };

        using var cost = UpstreamCost.Start(options, name => name == UpstreamCost.Variable ? variable : null);

        Assert.That(Directory.GetFileSystemEntries(data), Is.Empty);
        return Directory.GetFileSystemEntries("/proc/self/fd")
            .Any(file => new FileInfo(file).LinkTarget?.StartsWith(data, StringComparison.Ordinal) == true);
    }
}
