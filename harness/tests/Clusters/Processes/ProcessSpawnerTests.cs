using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters.Processes;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Processes;

[TestFixture]
internal sealed class ProcessSpawnerTests
{
    /// <summary>Whoever is killed between the birth of its child and the child's wish to die with it has no child any more when the program would begin.</summary>
    [TestCase(true)]
    [TestCase(false)]
    public async Task A_program_starts_only_if_its_parent_is_alive(bool lives)
    {
        var words = ProcessSpawner.OnlyAsChildOf(lives ? Environment.ProcessId : 999_999_999);
        using var child = Process.Start(new ProcessStartInfo(words[0], [.. words[1..], "echo", "a b", "$c"]) { RedirectStandardOutput = true, UseShellExecute = false })!;

        Assert.That(await child.StandardOutput.ReadToEndAsync(), Is.EqualTo(lives ? "a b $c\n" : ""));
    }
}
