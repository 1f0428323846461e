using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Kills;

/// <summary>
/// The reference node panics at one of its starts, and at no other. Only such a test finds a crash that no journal has.
/// </summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
[Parallelizable(ParallelScope.Children)]
[Category("Slow")]
internal sealed class PanickingNodeTests : IDisposable
{
    private const string Panic = "assignment to entry in nil map";

    private readonly TestFolder _folder = new();

    private string Node => _folder.At("node");

    private string[] Options => ["--node-binary", Node, "--store", _folder.At("store")];

    private bool HasPanicked => File.Exists(_folder.At("panicked"));

    public void Dispose() => _folder.Dispose();

    [Test]
    public async Task A_scenario_does_not_pass([Values(1, 2)] int start)
    {
        WriteNode(start);

        AssertNamed(await SuiteProcess.RunAsync(["scenario", WriteScenario("brief"), "--seed", "1", .. Options]));
    }

    [TestCase(1, "/probe/")]
    [TestCase(1, "/brief/")]
    [TestCase(2, "/brief/")]
    public async Task A_campaign_does_not_pass(int start, string place)
    {
        WriteNode(start, place);
        var file = WriteCampaign("brief");

        // Only a complete campaign probes its build.
        if (place == "/probe/")
            await File.WriteAllTextAsync(file, $"{{\"complete\": true, {(await File.ReadAllTextAsync(file))[1..]}");

        AssertNamed(await SuiteProcess.RunAsync(["campaign", file, .. Options]));
    }

    [Test]
    [Category("Nightly")]
    public async Task A_campaign_that_is_resumed_after_a_signal_does_not_pass()
    {
        WriteNode(start: 2, "/brief-");
        string[] command = ["campaign", WriteCampaign("brief-a", "brief-b"), "--jobs", "1", .. Options];
        using (var first = SuiteProcess.Start(command))
        {
            await Eventually.IsTrue(() => first.HasEnded || HasPanicked, "the node has panicked");
            Assert.That((await first.TerminateAsync()).Code, Is.Not.Zero);
        }

        var resumed = await SuiteProcess.RunAsync(command);

        Assert.That(resumed.Output, Does.Contain("resuming "), resumed.Error);
        AssertNamed(resumed);
    }

    /// <summary>Every row is sent whatever the duration, and S3 has the fewest.</summary>
    [Test]
    public async Task A_comparison_does_not_pass([Values(1, 2)] int start)
    {
        WriteNode(start);

        AssertNamed(await SuiteProcess.RunAsync(
            "twins", "--protocol", "s3", "--duration", "1s", "--node-binary", Node, "--output", _folder.At("out")));
    }

    [Test]
    public async Task A_request_file_does_not_pass()
    {
        WriteNode(start: 1);

        AssertNamed(await SuiteProcess.RunAsync(["repro", WriteRequests(), .. Options]));
    }

    /// <summary>A bug that plans avoid is confirmed first, and only that cluster is outside the store.</summary>
    [Test]
    [Category("Nightly")]
    public async Task A_campaign_does_not_pass_after_a_panic_in_a_confirmation()
    {
        WriteNode(start: 1, except: "*/probe/*|*/brief/*");
        var list = Write("list.json", $$$"""
            [{"id": "X", "link": "", "avoid": {"commands": ["KEYS"]},
              "reproduction": {"run": "{{{Path.GetFileName(WriteRequests())}}}"}}]
            """);

        AssertNamed(
            await SuiteProcess.RunAsync(["campaign", WriteCampaign("brief"), "--known-issues", list, .. Options]));
    }

    private void AssertNamed(CommandLineRun run)
    {
        var printed = run.Output + run.Error;
        Assert.That(HasPanicked, Is.True, $"the node never panicked: {printed}");
        Assert.That(run.Code, Is.Not.EqualTo(ExitCode.Valid), printed);
        Assert.That(printed, Does.Contain(Panic));
    }

    /// <summary>Counts the starts whose arguments name a place. Of two at once, only one makes a folder.</summary>
    private void WriteNode(int start, string place = "", string except = "--help")
    {
        Write("node", $"""
            #!/bin/sh
            case "$*" in *--help*|{except}) ;; *{place}*)
                case "$*" in *raftId*)
                    n=1
                    until mkdir '{_folder.Path}/start-'$n 2>/dev/null || [ $n -gt {start} ]; do n=$((n + 1)); done
                    if [ $n -eq {start} ]; then
                        touch '{_folder.Path}/panicked'
                        printf 'panic: {Panic}\n\ngoroutine 1 [running]:\nmain.run()\n\tmain.go:1 +0x1d\n' >&2
                        exit 2
                    fi
                esac
            esac
            exec '{BuiltPrograms.Node}' "$@"

            """);
        File.SetUnixFileMode(Node, UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private string WriteScenario(string name) => Write($"{name}.json", """
        {
          "version": 1,
          "settings": {"nodes": 1, "concurrency": 4, "rate": 200, "workload": "registers"},
          "steps": [
            {"wait": {"entries": 30}},
            {"fault": "kill", "targets": ["leader"], "seconds": 1, "may-cost-quorum": true},
            {"wait": {"entries": 30}}
          ]
        }
        """);

    private string WriteCampaign(params string[] scenarios) => Write(
        "campaign.json",
        $$"""{"parts": [{"scenarios": ["{{string.Join("\", \"", scenarios.Select(WriteScenario))}}"]}]}""");

    private string WriteRequests() => Write("own.txt", "SET k${ns} v\nGET k${ns} => \"v\"\n");

    private string Write(string name, string text)
    {
        File.WriteAllText(_folder.At(name), text);
        return _folder.At(name);
    }
}
