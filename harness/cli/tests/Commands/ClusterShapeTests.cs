using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Tests.Oracles;
using Elastickv.Jepsen.Cli.Tests.Kills;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

/// <summary>The options for Raft groups, upgrades and key services.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed partial class ClusterShapeTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [TestCase("rollout --groups 0", "Raft groups is 0")]
    [TestCase("rollout --groups 6", "Raft groups is 6")]
    [TestCase("rollout --groups 3 --faults replace-member", "replace-member")]
    [TestCase("scenario learner-joins-late --groups 3", "learner")]
    [TestCase("rollout --faults scatter-leaders", "--groups")]
    [TestCase("rollout --faults upgrade-node", "--upgrade-from")]
    [TestCase("rollout --upgrade-from no/such/node", "is not a file")]
    [TestCase("rollout --kek-service azure", "use vault, aws, gcp or transit")]
    [TestCase("rollout --kek-service gcp --no-encryption", "needs encryption")]
    [TestCase("scenario cold-restore --kek-service gcp", "KEK file")]
    public async Task An_impossible_combination_is_refused_before_anything_starts(string line, string reason)
    {
        (await RunAsync(BuiltPrograms.Node, line)).IsBadInput(reason);

        Assert.That(Directory.GetFiles(_folder.Path, "*.log", SearchOption.AllDirectories), Is.Empty);
    }

    [Test]
    public async Task An_audit_refuses_an_unknown_uri_scheme() =>
        (await CommandLineRun.OfAsync("audit", "--disk", $"n1={_folder.Path}", "--kek-uri", "hsm://slot"))
            .IsBadInput("unknown scheme");

    [Test]
    [Category("Nightly")]
    public async Task A_run_keeps_its_token_in_one_file_and_is_judged_without_the_service(
        [Values] KeyServiceKind kind)
    {
        LocalKeyService.Require(kind);
        var node = _folder.At("node.sh");
        await File.WriteAllTextAsync(
            node, $"#!/bin/sh\nenv >>'{_folder.At("env")}'\nexec '{BuiltPrograms.Node}' \"$@\"\n");
        File.SetUnixFileMode(node, UnixFileMode.UserRead | UnixFileMode.UserExecute);

        var scenario = ShortRollout.Write(_folder.Path, "short", nodes: Thoroughness.Of(3, quick: 1));
        var run = await RunAsync(
            node, $"scenario {scenario} --no-compact --kek-service {kind.ToString().ToLowerInvariant()}");
        var stored = Path.GetDirectoryName(Directory.GetFiles(
            _folder.At("store", "short"), "plan.json", SearchOption.AllDirectories)
            .First())!;
        var token =
            System.Text.Encoding.ASCII.GetBytes(Token().Match(await File.ReadAllTextAsync(_folder.At("env"))).Value);

        Assert.That(run.Code, Is.Zero, run.Output + run.Error);
        Assert.That(token, Has.Length.EqualTo(32));
        Assert.That(
            Directory.GetFiles(stored, "*", SearchOption.AllDirectories)
                .Where(file => File.ReadAllBytes(file).AsSpan().IndexOf(token) >= 0),
            Is.EqualTo([Path.Combine(stored, KeyServiceHost.TokenFile)]));
        Assert.That((await CommandLineRun.OfAsync("judge", stored)).Code, Is.Zero);
    }

    [GeneratedRegex(
        "(?<=^(VAULT_TOKEN|AWS_SECRET_ACCESS_KEY|ELASTICKV_GCP_KMS_TOKEN)=)[0-9a-f]{32}(?=(\\.n\\d)?$)",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        60_000)]
    private static partial Regex Token();

    private Task<CommandLineRun> RunAsync(string node, string line) =>
        SuiteProcess.RunAsync(
            [.. line.Split(' '), "--seed", "1", "--driver", "process", "--node-binary", node, "--store", _folder.At("store")]);
}
