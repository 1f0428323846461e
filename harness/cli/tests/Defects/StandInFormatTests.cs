using System.Text.Json.Nodes;
using Elastickv.Jepsen.Cli.Tests.Kills;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Defects;

/// <summary>The checkers find harm in elastickv's formats too, which the stand-in writes.</summary>
internal sealed class StandInFormatTests
{
    /// <param name="expected">For each defect, the kind of its finding and a part of the path that it names.</param>
    [TestCase("snapshot-clear,write-skipped", 3, "canary-leak fsm-snap/", "replica-differs fsm")]
    [TestCase("nonce-count-restarts", 1, "nonce-reused fsm")]
    [TestCase("storage-envelope-skipped,forwarded-writes-clear", 3, "canary-leak fsm.db/", "clear-above-cutover wal/")]
    [Category("Nightly")]
    public async Task Planted_defects_are_found_on_the_disks(string defects, int nodes, params string[] expected)
    {
        using var folder = new TestFolder();
        await File.WriteAllTextAsync(
            folder.At("short.json"),
            $$"""
            {"version": 1, "settings": {"nodes": {{nodes}}, "snapshot-count": 64, "workload": "registers,list-append"},
             "steps": [{"rollout-to": "enable-raft-envelope"}, {"wait": {"entries": 150} }]}
            """);

        var run = await SuiteProcess.RunAsync(
        [
            "scenario", folder.At("short.json"), "--seed", "1", "--driver", "process", "--store", folder.At("store"),
            "--node-binary", BuiltPrograms.Node, "--node-env", "ELASTICKV_PROFILE=upstream",
            "--node-env", $"ELASTICKV_DEFECT={defects}",
        ]);

        Assert.That(run.Code, Is.EqualTo(1), run.Output + run.Error);
        var verdict = JsonNode.Parse(await File.ReadAllTextAsync(folder.At("store", "latest", "verdict.json")))!;
        var found = verdict["results"]!.AsArray()
            .SelectMany(result => result!["findings"]!.AsArray(), (_, one) => $"{one!["kind"]} {one["file"]}")
            .ToList();
        foreach (var finding in expected)
            Assert.That(found, Has.Some.Match(finding.Replace(" ", " .*", StringComparison.Ordinal)));
        var markers = Directory.GetFiles(folder.Path, "ELASTICKV-MVCC-FORMAT*", SearchOption.AllDirectories);
        Assert.That(markers, Is.Not.Empty);
    }
}
