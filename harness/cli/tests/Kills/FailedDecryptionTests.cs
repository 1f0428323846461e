using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>
/// The reference node fails one decryption, and no other. Its disk is intact, so only a command that notices the
/// failure when it happens can report it.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class FailedDecryptionTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Test]
    public Task A_scenario_does_not_pass() =>
        AssertNamedAsync(20, "scenario", WriteScenario(), "--seed", "1", "--store", _folder.At("store"));

    [Test]
    [Category("Nightly")]
    public Task A_campaign_does_not_pass() => AssertNamedAsync(
        1,
        "campaign",
        Write("campaign.json", $$"""{"parts": [{"scenarios": ["{{WriteScenario()}}"]}]}"""),
        "--store",
        _folder.At("store"));

    [Test]
    [Category("Nightly")]
    public Task A_comparison_does_not_pass() =>
        AssertNamedAsync(20, "twins", "--protocol", "s3", "--duration", "1s", "--output", _folder.At("out"));

    /// <summary>The first read is not compared with anything, and the second is right.</summary>
    [Test]
    public Task A_request_file_does_not_pass() => AssertNamedAsync(
        1,
        "repro",
        Write("own.txt", "encrypted\nSET k${ns} v\nGET k${ns}\nGET k${ns} => \"v\"\n"),
        "--store",
        _folder.At("store"));

    [Test]
    public Task A_life_does_not_pass() => AssertNamedAsync(
        1,
        "repro",
        Write("life.txt", "protocol admin\nSTART lone\nSTEP bootstrap\nSTEP enable-storage\nSTEP write\n"
            + "STEP write => {\"valid\":true}\n"),
        "--store",
        _folder.At("store"));

    private static async Task AssertNamedAsync(int number, params string[] command)
    {
        var run = await SuiteProcess.RunAsync(
        [
            .. command, "--node-binary", BuiltPrograms.Node,
            "--node-env", $"ELASTICKV_DEFECT=decryption-{number}-fails",
        ]);

        var printed = run.Output + run.Error;
        Assert.That(run.Code, Is.AnyOf(ExitCode.Invalid, ExitCode.Unknown), printed);
        Assert.That(printed, Does.Match("decrypt|integrity|unreadable"));
    }

    private string WriteScenario() => Write("brief.json", """
        {
          "version": 1,
          "settings": {"nodes": 1, "concurrency": 4, "rate": 200, "workload": "registers"},
          "steps": [{"rollout": "bootstrap"}, {"rollout": "enable-storage-envelope"}, {"wait": {"entries": 200}}]
        }
        """);

    private string Write(string name, string text)
    {
        File.WriteAllText(_folder.At(name), text);
        return _folder.At(name);
    }
}
