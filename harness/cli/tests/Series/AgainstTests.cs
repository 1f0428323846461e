using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Series;

[Category("Slow")]
internal sealed class AgainstTests
{
    private const string Scenario = """
        {
          "version": 1,
          "settings": {"nodes": 1, "concurrency": 4, "rate": 600},
          "steps": [
            {"rollout": "confirm-capability", "when": {"entries": 30}},
            {"rollout": "bootstrap"},
            {"rollout": "enable-storage-envelope"},
            {"rollout": "enable-raft-envelope", "when": {"entries": 30}}
          ]
        }
        """;

    [Test]
    public async Task A_buggy_build_passes_against_itself_also_in_the_reports_of_its_run()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("short.json"), Scenario);
        await File.WriteAllTextAsync(folder.At("campaign.json"), """{"parts": [{"scenarios": ["short.json"]}]}""");

        var result = await CommandLineRun.OfAsync(
            "campaign", folder.At("campaign.json"), "--store", folder.At("runs"),
            "--node-binary", BuiltPrograms.Node, "--against", BuiltPrograms.Node,
            "--node-env", "ELASTICKV_DEFECT=values-in-journal");

        Assert.That(result.Code, Is.Zero, result.Output + result.Error);
        var run = new RunFolder(Directory.GetDirectories(folder.At("runs", "short"))[0]);
        var archived = await new SqliteArchive(RunStore.Of(run)!.Archive).ReadRunsAsync(9, CancellationToken.None);
        Assert.That(await File.ReadAllTextAsync(run.Summary), Does.StartWith("VALID"));
        Assert.That(archived.Select(row => (row.Verdict, row.Outcome)), Is.EqualTo([(Verdict.Invalid, Verdict.Valid)]));
    }
}
