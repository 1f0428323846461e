using System.Collections.Immutable;
using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Causes.GoRuntime;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Resources;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;

namespace Elastickv.Jepsen.Harness.Tests.Clusters.Go;

/// <summary>Runs <c>node.go</c>, built with the race detector and with coverage, on two nodes of each driver.</summary>
[TestFixture("process")]
[TestFixture("docker")]
[NUnit.Framework.Category("Slow")]
internal sealed class GoNodeTests(string driver)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly string[] BuildFlags = ["-race", "-gcflags=all=-N -l -dwarf=false"];

    private readonly TestFolder _folder = new();
    private string? _image;
    private bool _covers;
    private RunRecord _run = null!;

    [OneTimeSetUp]
    public async Task RunNodesAsync()
    {
        await using var cluster = await CreateClusterAsync();
        await cluster.StartAsync(default);
        var (n1, n2) = (cluster.Nodes[0], cluster.Nodes[1]);
        var checkpoints = await Task.WhenAll(LeakAsync(n1), LeakAsync(n2));
        await FakeCluster.SayAsync(n1.Redis, "renew first");
        await FakeCluster.SayAsync(n2.Redis, "expire first");
        await Task.WhenAll(cluster.Nodes.Select(async node =>
        {
            await node.StopAsync(Timeout, default);
            await node.ChangeStartAsync(new StartChange(), default);
            await node.StartAsync(Timeout, default);
            await FakeCluster.SayAsync(node.Redis, "hang");
        }));
        await n1.DumpAndKillAsync(default);
        await n2.StopAsync(TimeSpan.Zero, default);
        _run = new RunRecord
        {
            History = new History([]),
            Nodes = [n1.Id, n2.Id],
            Timeline = [.. checkpoints.SelectMany(events => events)],
            Disks =
                [.. await Task.WhenAll(cluster.Nodes.Select(node => node.CaptureAsync(CaptureLabel.Final, default)))],
        };
    }

    [OneTimeTearDown]
    public async Task RemoveAsync()
    {
        if (_image is not null)
            await RunAsync("docker", "rmi", _image);
        _folder.Dispose();
    }

    [Test]
    public void A_race_is_one_cause_with_both_stacks_whichever_access_comes_first()
    {
        var cause = FindCauses(RunVerdict.Judge(_run, GoReports.FindCheckers(_run), default).Results).Single();

        Assert.That(cause.Signature, Is.EqualTo("data-race: main.(*store).expire and main.(*store).renew"));
        Assert.That(cause.Nodes, Is.EqualTo(["n1", "n2"]));
        Assert.That(cause.Stacks[0].Frames[0], Does.StartWith("main.(*store).expire (node.go:"));
        Assert.That(cause.Stacks[1].Frames[0], Does.StartWith("main.(*store).renew (node.go:"));
    }

    [Test]
    public void An_outage_shows_the_blocked_goroutines_grouped_and_is_not_blamed_on_an_earlier_race()
    {
        var outage = new Finding("not-live", "n1 acknowledged no write.") { Node = "n1" };
        var looked = ImmutableSortedDictionary<string, long>.Empty;

        var cause = FindCauses([new CheckResult("live", Verdict.Invalid, [outage], looked)]).Single();

        Assert.That(cause.Mechanism, Is.EqualTo("not-serving"));
        Assert.That(cause.Stacks[0].Title, Does.StartWith("10 goroutines on n1, n2 ["));
        Assert.That(cause.Stacks[0].Frames, Has.One.StartsWith("main.(*store).apply (node.go:"));
    }

    [Test]
    public async Task Covdata_reads_the_counters_of_all_processes_that_exited_and_of_none_that_was_killed()
    {
        if (!_covers)
            Assert.Ignore("go build -cover needs Go 1.20 or later");
        var coverage = _folder.At("run", GoRuntime.CoverFolder);

        // "go tool" would compile the standard library a second time, with other flags.
        var functions = await RunAsync("go", ["run", .. BuildFlags, "cmd/covdata", "func", $"-i={coverage}"]);

        Assert.That(Directory.GetFiles(coverage, "covcounters.*"), Has.Length.EqualTo(2));
        Assert.That(functions, Does.Match(@"renew\s+100.0%").And.Match(@"deadlock\s+0.0%"));
    }

    [Test]
    public void Leaks_are_causes_with_the_stacks_that_grew_and_their_profiles_are_kept()
    {
        var causes = FindCauses([new LeakChecker().Check(_run, default)]);

        Assert.That(
            causes.Select(cause => cause.Signature),
            Is.EqualTo(["memory-leak: main.leak", "goroutine-leak: main.hold", "descriptor-leak"]));
        Assert.That(causes.Select(cause => cause.Nodes.Length), Is.All.EqualTo(2));
        Assert.That(causes[1].Stacks[0].Frames[0], Does.StartWith("main.hold (node.go:"));
        Assert.That(File.ReadAllBytes(_folder.At("run", "profiles/n2/7/heap.pb.gz"))[..2], Is.EqualTo([0x1f, 0x8b]));
    }

    /// <summary>The second container is read as if it were on another machine.</summary>
    private static async Task<List<RunEvent>> LeakAsync(INode node)
    {
        if (node is { Id: "n2", Meter: ContainerMeter container })
            container.IsRemote = true;
        var checkpoints = new List<RunEvent>();
        for (var cycle = 0; cycle < 7; cycle++)
        {
            await FakeCluster.SayAsync(node.Redis, "leak");
            var measured = await node.Meter!.TakeCheckpointAsync(default);
            checkpoints.Add(RunEvent.Of(0, RunEventKind.Note, "", [node.Id], measured!));
        }

        return checkpoints;
    }

    /// <summary>The causes as they are read back from <c>verdict.json</c>.</summary>
    private ImmutableArray<Cause> FindCauses(ImmutableArray<CheckResult> results)
    {
        using var file = new MemoryStream();
        var causes = LeakChecker.AddStacks(_run, GoReports.AddStacks(_run, CauseFinder.Find(_run, results)));
        VerdictFile.Write(new RunVerdict(results) { Causes = causes }, file);
        file.Position = 0;
        return VerdictFile.Read(file, "verdict.json").Causes;
    }

    private async Task<ICluster> CreateClusterAsync([CallerFilePath] string thisFile = "")
    {
        using var engine = driver == "docker" ? await RealEngine.ConnectAsync() : null;
        File.Copy(Path.Combine(Path.GetDirectoryName(thisFile)!, "node.go"), _folder.At("node.go"));
        await File.WriteAllTextAsync(_folder.At("go.mod"), "module node\ngo 1.19\n");
        await RunAsync("gcc", "--version");
        _covers = (await RunAsync("go", "help", "build")).Contains("\t-cover\n", StringComparison.Ordinal);
        string[] cover = _covers ? ["-cover"] : [];
        await RunAsync("go", ["build", .. BuildFlags, .. cover, "-o", "node", "."]);
        if (engine is null)
        {
            return await FakeCluster.CreateAsync(
                FakeCluster.Options(_folder) with { NodeBinary = _folder.At("node"), NodeCount = 2 });
        }

        await File.WriteAllTextAsync(
            _folder.At("Dockerfile"),
            $"FROM {DockerClusterOptions.DefaultToolbox}\nCOPY node /app\nUSER 65532\nCMD [\"/app\"]\n");
        var image = $"elastickv-jepsen/go-test-{Environment.ProcessId}";
        await RunAsync("docker", "build", "-t", image, ".");
        _image = image;
        var options = new DockerClusterOptions
        {
            Engine = EngineAddress.FromEnvironment(),
            Image = image,
            RunDirectory = _folder.At("run"),
            NodeCount = 2,
        };
        return await DockerCluster.CreateAsync(options, TimeProvider.System, default);
    }

    private async Task<string> RunAsync(string program, params string[] arguments)
    {
        try
        {
            using var process = Process.Start(new ProcessStartInfo(program, arguments)
            {
                UseShellExecute = false,
                WorkingDirectory = _folder.Path,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment =
                {
                    ["CGO_ENABLED"] = "1",
                    ["CC"] = "gcc",
                    ["GOCACHE"] = Path.Combine(AppContext.BaseDirectory, "go-cache"),
                    ["DOCKER_BUILDKIT"] = "0",
                },
            })!;
            var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
            await process.WaitForExitAsync();
            Assert.That(process.ExitCode, Is.Zero, await errors);
            return await output;
        }
        catch (Win32Exception exception)
        {
            throw new IgnoreException($"There is no {program} on the PATH", exception);
        }
    }
}
