using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

/// <summary>The reproduction of the listed bug is a <c>RENAME</c>, which one planted defect gets wrong.</summary>
[Category("Slow")]
internal sealed class EarnedExcuseTests : IDisposable
{
    private const string Bug = "rename-to-itself-deletes";

    private readonly TestFolder _folder = new();

    private string[] Options =>
    [
        "--node-binary", BuiltPrograms.Node, "--node-env=ELASTICKV_PROFILE=upstream",
        "--known-issues", _folder.At("list.json"), "--accept-known", "--store", _folder.At("store"),
    ];

    public void Dispose() => _folder.Dispose();

    [TestCase("values-in-log", 1, "like X, which is unconfirmed")]
    [TestCase($"values-in-log,{Bug}", 0, "Known: ")]
    public async Task An_entry_excuses_only_if_its_reproduction_shows_and_judge_agrees(
        string defects, int code, string text)
    {
        await WriteAsync("""
            "signature": "cleartext: node-log", "explains": [{"kind": "findings"}]
            """);

        var run = await CommandLineRun.OfAsync(
            ["scenario", "rollout-quiet", "--seed=1", "--defect", defects, .. Options]);
        var judged = await CommandLineRun.OfAsync("judge", _folder.At("store/latest"));

        Assert.That((run.Code, judged.Code), Is.EqualTo((code, code)), run.Output + run.Error);
        Assert.That(new[] { run.Output, judged.Output }, Has.All.Contain(text));
    }

    [Test]
    [Category("Nightly")]
    public async Task An_avoided_bug_that_the_base_lacks_is_back()
    {
        await WriteAsync("""
            "avoid": {"commands": ["RENAME"]}
            """);
        await File.WriteAllTextAsync(
            _folder.At("idle.json"),
            """{"version":1,"settings":{"nodes":1,"unencrypted":true},"steps":[{"wait":{"entries":60}}]}""");
        await File.WriteAllTextAsync(_folder.At("short.json"), """{"parts":[{"scenarios":["idle.json"]}]}""");

        var run = await CommandLineRun.OfAsync(
            ["campaign", _folder.At("short.json"), "--against", BuiltPrograms.Node, "--defect", Bug, .. Options]);

        Assert.That(run.Code, Is.EqualTo(1), run.Output + run.Error);
        Assert.That(run.Output, Does.Contain("INVALID: X is back"));
    }

    private Task WriteAsync(string fields) => File.WriteAllTextAsync(
        _folder.At("list.json"), $$"""[{"id": "X", "link": "", "reproduction": {"run": "u-20.txt"}, {{fields}}}]""");
}
