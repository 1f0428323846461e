using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
[Category("Slow")]
internal sealed class MaskedVariableTests
{
    private const string Secret = "hunter2secret";

    [Test]
    public async Task Only_plans_hold_the_value_of_a_variable()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.At("leak.json"),
            """
            {"version":1,"settings":{"nodes":1,"workload":"registers"},
             "steps":[{"rollout-to":"enable-storage-envelope"},{"wait":{"entries":20,"delay":1}}]}
            """);
        await File.WriteAllTextAsync(folder.At("short.json"), """{"parts":[{"scenarios":["leak.json"]}]}""");

        var run = await CommandLineRun.OfAsync(
            "campaign", folder.At("short.json"), "--node-binary", BuiltPrograms.Node, "--defect=values-in-log",
            $"--node-env=TOKEN={Secret}", "--store", folder.At("store"));
        var merged = await CommandLineRun.OfAsync("merge", folder.At("store"), "--out", folder.At("out"));
        var explained = await CommandLineRun.OfAsync("explain", folder.At("out"));

        Assert.That((run.Code, merged.Code), Is.EqualTo((1, 1)), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain("--node-env=TOKEN"));
        Assert.That(explained.Output, Does.Contain("TOKEN=***"));
        Assert.That(run.Output + merged.Output + explained.Output, Does.Not.Contain(Secret));
        var holders = Directory.GetFiles(folder.At(""), "*", SearchOption.AllDirectories)
            .Where(path => File.ReadAllText(path).Contains(Secret, StringComparison.Ordinal)).ToList();
        Assert.That(holders, Has.Some.EndsWith("plan.json").And.None.Match(@"(\.(html|txt|xml|md)|verdict\.json)$"));
        Assert.That(holders.Select(File.ReadAllText), Has.None.Contain($"={Secret}"));
    }
}
