using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Series;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class GitBisectTests : IDisposable
{
    private const string WontStart = """case "$*" in *--raftId*) echo "panic: boom" >&2; exit 2;; esac""";

    /// <summary>Strikes in every other run. The suite asks for the node's help once in each.</summary>
    private const string Flaky = """
        [ "$1" != --help ] || echo >>"$0.runs"
        [ $(($(cat "$0.runs" 2>/dev/null | wc -l) % 2)) = 0 ] || export ELASTICKV_DEFECT=storage-envelope-skipped
        """;

    private const string Scenario = """
        {
          "version": 1,
          "settings": {"nodes": 1, "concurrency": 4, "rate": 600},
          "steps": [
            {"rollout": "confirm-capability", "when": {"entries": 30}},
            {"rollout": "bootstrap"},
            {"rollout": "enable-storage-envelope"}
          ]
        }
        """;

    private readonly TestFolder _repository = new();

    public void Dispose() => _repository.Dispose();

    [Test]
    [Category("Nightly")]
    public async Task Git_bisect_run_finds_a_flaky_bug_past_commits_that_do_not_start()
    {
        await GitAsync("init", "-q");
        var good = await CommitAsync("");
        await CommitAsync("");
        var culprit = await CommitAsync(Flaky);
        await CommitAsync(WontStart);
        await CommitAsync(WontStart);
        await CommitAsync(WontStart);
        await CommitAsync(Flaky);
        await File.WriteAllTextAsync(_repository.At("short.json"), Scenario);
        string[] node = ["--node-binary", _repository.At("node"), "--store", _repository.At("runs"), "--no-compact"];
        var red = await CommandLineRun.OfAsync(["scenario", _repository.At("short.json"), .. node]);
        Assert.That(red.Code, Is.EqualTo(1), red.Output + red.Error);

        await GitAsync("bisect", "start", "HEAD", good);
        var log = await GitAsync(
        [
            "bisect", "run", BuiltPrograms.Suite,
            "rollout", "--plan", "runs/latest/plan.json", "--bisect", "--repeat", "2", .. node,
        ]);

        Assert.That(await GitAsync("rev-parse", "refs/bisect/bad"), Is.EqualTo(culprit), log);
        Assert.That(log, Does.Contain("SKIP: ").And.Contain("GOOD: ").And.Contain("BAD: shown by run 2"));
    }

    private async Task<string> CommitAsync(string behaviour)
    {
        var node = _repository.At("node");
        await File.WriteAllTextAsync(node, $"#!/bin/sh\n{behaviour}\nexec '{BuiltPrograms.Node}' \"$@\"\n");
        File.SetUnixFileMode(node, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        await GitAsync("add", "node");
        await GitAsync("commit", "-q", "--allow-empty", "--no-gpg-sign", "-m", "Change the node");
        return await GitAsync("rev-parse", "HEAD");
    }

    private async Task<string> GitAsync(params string[] arguments)
    {
        var (code, output) = await Checkout.RunAsync(
            "git", ["-C", _repository.Path, "-c", "user.name=Test", "-c", "user.email=test@example.org", .. arguments]);
        Assert.That(code, Is.Zero, output);
        return output.Trim();
    }
}
