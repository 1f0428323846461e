using Elastickv.Jepsen.Cli.Tests.Kills;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>The one rollout of the quick tier.</summary>
internal sealed class LiveRolloutTests
{
    [Test]
    public async Task A_short_rollout_of_the_reference_node_is_valid()
    {
        using var folder = new TestFolder();
        var scenario = ShortRollout.Write(folder.Path, "short", nodes: 1);

        var run = await SuiteProcess.RunAsync(
        [
            "scenario", scenario, "--seed", "1", "--driver", "process", "--node-binary", BuiltPrograms.Node,
            "--store", folder.At("store"),
        ]);

        Assert.That(run.Code, Is.Zero, run.Output + run.Error);
        Assert.That(File.Exists(folder.At("store", "latest", "verdict.json")), Is.True);
    }
}
