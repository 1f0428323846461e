using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Commands;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Category("Slow")]
internal sealed class CampaignCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("jepsen-cli-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [TestCase("there is no campaign weekly", "weekly")]
    [TestCase("--budget 30", "gate", "--budget", "30")]
    [TestCase("--jobs 0 is out of range", "gate", "--jobs", "0")]
    [TestCase("--baseline: there is no campaign in /no/such", "gate", "--baseline", "/no/such")]
    [TestCase("the promise no-leak is unknown", "gate", "--require-promises", "all,-no-leak")]
    [TestCase("selects no promise", "gate", "--require-promises", ",")]
    [TestCase("--shard 5/4", "nightly", "--shard", "5/4")]
    [TestCase("--seed is for nightly only", "gate", "--seed", "7")]
    [TestCase("--node-binary", "gate", "--node-binary", "/no/such/node")]
    [TestCase("--driver carrier-pigeon", "gate", "--driver", "carrier-pigeon")]
    [TestCase("--node-env GOGC sets no variable", "gate", "--node-env", "GOGC")]
    [TestCase("--accept-known needs a list", "gate", "--accept-known")]
    public async Task Invalid_campaign_arguments_are_bad_input(string reason, params string[] args) => (await RunAsync(args)).IsBadInput(reason);

    [TestCase("""{"parts": []}""", "it needs parts")]
    [TestCase("""{"parts": [{"scenarios": ["earthquake"]}]}""", "the scenario earthquake is unknown")]
    [TestCase("""{"parts": [{"seed": 1}]}""", "seed")]
    [TestCase("""{"parts": [{"scenarios": ["rollout-quiet"], "workloads": ["s3"]}]}""", "\"workloads\" applies only to random plans")]
    [TestCase("""{"parts": [{"scenarios": ["rollout-quiet"], "time-limit": 600}]}""", "\"time-limit\" applies only to random plans")]
    [TestCase("""{"parts": [{"scenarios": ["rollout-quiet"], "faults": "kill"}]}""", "\"faults\" applies only to random plans")]
    [TestCase("""{"parts": [{"scenarios": ["random"], "faults": ["kill", "kil"]}]}""", "kil is unknown")]
    [TestCase("""{"parts": [{"scenarios": [""]}]}""", "it needs parts")]
    [TestCase("""{"parts": [null]}""", "must be an object")]
    [TestCase("nonsense", "not valid JSON")]
    public async Task A_file_that_is_no_campaign_is_bad_input(string text, string reason)
    {
        var file = Path.Combine(_folder, "mine.json");
        await File.WriteAllTextAsync(file, text);

        (await RunAsync(file)).IsBadInput(reason);
    }

    [TestCase("\"kill, pause\"")]
    [TestCase("""["kill", "pause"]""")]
    public async Task Faults_are_read_from_a_string_or_a_list(string faults)
    {
        var file = Path.Combine(_folder, "mine.json");
        await File.WriteAllTextAsync(
            file,
            $$"""{"allow-skip": ["power-loss"], "parts": [{"scenarios": ["random"], "faults": {{faults}}}]}""");

        var definition = CampaignFile.Read(file);

        Assert.That(FaultNames.Parse(definition.Parts.Single().Faults!, Driver.Process, FaultCatalogue.All), Is.EqualTo(["kill", "pause"]));
        Assert.That(definition.AllowSkip, Is.EqualTo(["power-loss"]));
    }

    /// <summary>Nothing listens in such a node, so that no run comes about: what is told then must be whole all the same.</summary>
    [Test]
    public async Task A_campaign_in_which_no_run_starts_fails_and_still_writes_every_report()
    {
        var file = Path.Combine(_folder, "mine.json");
        await File.WriteAllTextAsync(file, """{"complete": true, "parts": [{"scenarios": ["rollout-quiet"]}]}""");

        var run = await RunAsync(file, "--node-binary", "/bin/false");

        var folder = Directory.GetDirectories(Path.Combine(_folder, "campaigns")).Single();
        Assert.Multiple(() =>
        {
            Assert.That(run.Code, Is.EqualTo(255), run.Error);
            Assert.That(run.Output, Does.Match(@"\n.{1,120}\n\z"));
            Assert.That(run.Output, Does.Contain("\nUNKNOWN: a node exited in the probe of the build: exit code 1;"));
            Assert.That(
                File.ReadAllText(Path.Combine(folder, "summary.txt")),
                Does.Contain("replay: elastickv-jepsen scenario rollout-quiet --seed 1 --node-binary /bin/false"));
            Assert.That(
                Directory.GetFiles(folder).Select(Path.GetFileName),
                Is.SupersetOf((string[])["report.html", "verdict.json", "junit.xml", "summary.md", "summary.txt"]));
        });
    }

    private Task<CommandLineRun> RunAsync(params string[] args) => CommandLineRun.OfAsync(["campaign", .. args, "--store", _folder]);
}
