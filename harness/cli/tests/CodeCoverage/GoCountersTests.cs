using Elastickv.Jepsen.Cli.Jobs.CodeCoverage;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Cli.Tests.CodeCoverage;

internal sealed class GoCountersTests
{
    [Test]
    public void Counters_of_two_builds_are_refused_in_one_folder_or_two([Values("a", "b")] string second)
    {
        using var root = TemporaryFolder.Create("counters");
        string[] folders = [Write("a", "aa"), Write(second, "bb")];

        Assert.That(
            () => GoCounters.ReadAsync(folders, default),
            Throws.TypeOf<BadInputException>().With.Message.Contains("2 builds"));

        string Write(string name, string build)
        {
            var folder = Directory.CreateDirectory(Path.Combine(root.Path, name)).FullName;
            File.WriteAllText($"{folder}/covmeta.{build}", "");
            File.WriteAllText($"{folder}/covcounters.{build}.1.1", "");
            return folder;
        }
    }
}
