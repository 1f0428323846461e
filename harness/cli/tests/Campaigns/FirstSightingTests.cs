using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Kills;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[Category("Slow")]
[Category("Nightly")]
internal sealed class FirstSightingTests
{
    [Test]
    public async Task A_pull_request_shows_a_leak_while_it_confirms_the_listed_bugs()
    {
        using var folder = new TestFolder();

        var run = await SuiteProcess.RunAsync(
            "campaign", "pull-request", "--node-binary", BuiltPrograms.Node, "--defect", "keys-in-log",
            "--against", BuiltPrograms.Node, "--known-issues", "elastickv", "--accept-known", "--fail-fast",
            "--store", folder.At("store"));

        Assert.That(run.Code, Is.EqualTo(ExitCode.Invalid), run.Output + run.Error);
        Assert.That(run.Output, Does.Match("(?s)SEEN, not yet confirmed: lives: an unwrapped key.*confirmed in "));
    }
}
