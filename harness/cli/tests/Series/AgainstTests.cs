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

    [Test]
    [Category("Nightly")]
    public async Task Only_the_change_that_blinds_a_check_is_unknown()
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(folder.At("short.json"), Scenario);
        await File.WriteAllTextAsync(folder.At("campaign.json"), """{"parts": [{"scenarios": ["short.json"]}]}""");
        var (change, next) = (await CreateDriftedAsync("change"), await CreateDriftedAsync("next"));

        var blinding = await RunAsync("campaign", "campaign.json", change, BuiltPrograms.Node);
        var alone = await RunAsync("scenario", "short.json", change, BuiltPrograms.Node);
        var later = await RunAsync("campaign", "campaign.json", next, change);

        Assert.That((blinding.Code, alone.Code, later.Code), Is.EqualTo((2, 2, 0)), blinding.Output + later.Output);
        Assert.That(new[] { blinding.Output, alone.Output }, Has.All.Match("has blinded these checks:"));
        Assert.That(later.Output, Does.Match("Not tested:.*unknown format"));

        Task<CommandLineRun> RunAsync(string command, string file, string node, string against) =>
            CommandLineRun.OfAsync(
                command, folder.At(file), "--store", folder.At("runs"), "--node-binary", node, "--against", against);

        // This seed changes the keys of the store.
        async Task<string> CreateDriftedAsync(string name)
        {
            var script = $"#!/bin/sh\n# {name}\nELASTICKV_DRIFT=14 exec '{BuiltPrograms.Node}' \"$@\"\n";
            await File.WriteAllTextAsync(folder.At(name), script);
            File.SetUnixFileMode(folder.At(name), UnixFileMode.UserRead | UnixFileMode.UserExecute);
            return folder.At(name);
        }
    }
}
