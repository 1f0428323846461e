using System.Collections;
using System.Diagnostics;
using System.Net.Sockets;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Cli.Tests.Repository;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Clusters.Local;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Instrumenting;

/// <summary>
/// Instruments a copy of the Go server in <c>Server</c>, with two more files that cannot take points.
/// </summary>
[TestFixture]
[Category("Slow")]
internal sealed class InstrumentCommandTests
{
    private const string SecondRename = "store/store.go:Store.Persist:os.Rename#2";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly TestFolder _folder = new();
    private CommandLineRun _build = null!;
    private string _filesBefore = "";

    private string Source => _folder.At("source");

    private string Binary => _folder.At("image", "app");

    [OneTimeSetUp]
    public async Task BuildAsync()
    {
        if ((await Checkout.RunAsync("sh", "-c", "command -v go")).Code != 0)
            Assert.Ignore("There is no go on the PATH");
        await Checkout.RunAsync(
            "cp", "-R", Path.Combine(Checkout.Root, "harness/cli/tests/Instrumenting/Server"), Source);
        await File.WriteAllTextAsync(
            Path.Combine(Source, "store/shadow.go"), "package store\nfunc shadow(_jepsen int) {}\n");
        await File.WriteAllTextAsync(Path.Combine(Source, "name.go"), "package main\n// _jepsen.Hit\nfunc name() {}\n");
        await File.WriteAllTextAsync(
            Path.Combine(Source, "jump.go"), "package main\nfunc init() {\ngoto L\nL:\nfor {\nbreak L\n}\n}\n");
        await File.WriteAllTextAsync(Path.Combine(Source, "guard.go"), """
            package main
            import ("errors"; "fmt"; "os")
            func guard(size int) (int, error) {
            if size == 1 { return 0, errors.New("one") }
            if size == 2 { return 0, fmt.Errorf("%d", size) }
            if size == 3 { return 0, os.ErrClosed }
            if size == 4 { return 0, os.Remove("") }
            return size, nil
            }
            """);
        await File.WriteAllTextAsync(Path.Combine(Source, "swap.go"), """
            package main
            import "os"
            func swap(root *os.Root, atomicdir interface{ RenameSibling(); Lstat() }, syncStoreDirectory func()) {
            root.Remove("")
            root.OpenFile("", os.O_WRONLY, 0)
            atomicdir.RenameSibling()
            syncStoreDirectory()
            root.OpenFile("", os.O_RDONLY, 0)
            atomicdir.Lstat()
            }
            """);
        _filesBefore = await ListSourceAsync();
        _build = await CommandLineRun.OfAsync(
            "instrument", "--source", Source, "--output", Binary, "--", "-tags", "netgo", ".");
        Assert.That(_build.Code, Is.Zero, _build.Output + _build.Error);
    }

    [OneTimeTearDown]
    public void Remove() => _folder.Dispose();

    [Test]
    public async Task The_checkout_stays_as_it_was() => Assert.That(await ListSourceAsync(), Is.EqualTo(_filesBefore));

    [Test]
    public void A_file_that_cannot_take_points_is_left_out_with_a_warning() => Assert.That(
        _build.Output.Split('\n').Where(line => line.StartsWith("warning: ", StringComparison.Ordinal))
            .Select(line => line.Split(' ')[1]),
        Is.EqualTo(["name.go", "store/shadow.go"]));

    [Test]
    public async Task The_return_of_a_new_or_named_error_is_marked_as_handling_one() =>
        Assert.That(await ListLinesAsync("guard.go:guard", point => point.HandlesError), Is.EqualTo([4, 5, 6]));

    [Test]
    public async Task A_write_through_a_root_or_a_wrapper_is_a_disk_call_and_a_read_is_not() =>
        Assert.That(await ListLinesAsync("swap.go:swap", point => point.IsDiskCall), Is.EqualTo([4, 5, 6, 7]));

    [TestCase("process")]
    [TestCase("docker")]
    public async Task A_kill_between_two_renames_is_reported_with_its_point_and_loses_the_rows(string driver)
    {
        var image = $"elastickv-jepsen/points-test-{Environment.ProcessId}";
        try
        {
            await using var cluster = await CreateClusterAsync(driver, image);
            await cluster.StartAsync(default);
            var (node, table) = (cluster.Nodes[0], cluster.Abilities.Points!);
            await node.Points!.RequestAsync(new PointKill(table.Find(SecondRename), hit: 2), default);

            string?[] replies =
                [await SendAsync(node, "SET k v"), await SendAsync(node, "SAVE"), await SendAsync(node, "SAVE")];
            await Repeat.UntilAsync(
                _ => Task.FromResult(node.LastExit is not null), Timeout / 1000, Timeout, TimeProvider.System, default);
            var executed = await node.Points!.ReadExecutedAsync(default);
            var killedAt = table.FindKill(node.LastExit);
            await node.StartAsync(Timeout, default);

            Assert.That(replies, Is.EqualTo(["OK", "OK", null]));
            Assert.That(killedAt?.Site.Name, Is.EqualTo(SecondRename));
            Assert.That(executed[table.Find("store/store.go:Store.Set:entry").Single().Id]);
            Assert.That(executed[table.Find("store/store.go:Store.Get:entry").Single().Id], Is.False);
            Assert.That(executed[table.Find("jump.go:init:for").Single().Id]);
            Assert.That(table.Find("jump.go:init:entry").Single().EndLine, Is.EqualTo(8));
            Assert.That(await SendAsync(node, "GET k"), Is.EqualTo("none"));

            // What another cluster has added stays, and so does what came before the kill.
            var (other, sum) = (table.Find("guard.go:guard:entry").Single().Id, _folder.At(driver));
            await ExecutedPoints.WriteAsync(table, new BitArray(executed.Length) { [other] = true }, sum, default);
            await cluster.DisposeAsync();
            Assert.That(
                ((string[])["guard.go:guard:entry", "store/store.go:Store.Set:entry", "store/store.go:Store.Get:entry"])
                .Select(name => ExecutedPoints.Read(table, sum)[table.Find(name).Single().Id]),
                Is.All.True);
        }
        finally
        {
            if (driver == "docker")
                await Checkout.RunAsync("sh", "-c", $"docker rmi {image}");
        }
    }

    [Test]
    public async Task A_file_of_another_table_ends_the_node_with_one_line()
    {
        await File.WriteAllBytesAsync(_folder.At("other"), PointProtocol.CreateFile(new PointTable("")));

        var (code, output) = await Checkout.RunAsync("env", $"{PointProtocol.Variable}={_folder.At("other")}", Binary);

        Assert.That((code, output.Trim().Split('\n').Length), Is.EqualTo((97, 1)));
    }

    [TestCase("-cover", "-cover cannot be passed")]
    [TestCase("-coverpkg=./store", "-coverpkg cannot be passed")]
    [TestCase("./missing", "go list failed")]
    public async Task Bad_arguments_for_go_get_one_line(string argument, string reason) =>
        (await CommandLineRun.OfAsync("instrument", "--source", Source, "--output", _folder.At("x"), "--", argument))
        .IsBadInput(reason);

    [Test]
    public async Task A_missing_go_gets_one_line()
    {
        var start =
            new ProcessStartInfo(BuiltPrograms.Suite, ["instrument", "--source", Source, "--output", _folder.At("x")])
            {
                UseShellExecute = false,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
                Environment = { ["PATH"] = _folder.Path },
            };
        using var suite = Process.Start(start)!;
        var error = await suite.StandardError.ReadToEndAsync();
        await suite.WaitForExitAsync();

        Assert.That((suite.ExitCode, error.Trim().Split('\n').Length), Is.EqualTo((ExitCode.BadInput, 1)));
        Assert.That(error, Does.Contain("install Go"));
    }

    private async Task<int[]> ListLinesAsync(string function, Func<Point, bool> isMarked)
    {
        var (_, rows) = await Checkout.RunAsync("env", $"{PointProtocol.Variable}={PointProtocol.PrintTable}", Binary);
        return [.. new PointTable(rows).Find(function).Where(isMarked).Select(point => point.Site.Line)];
    }

    private static async Task<string?> SendAsync(INode node, string line)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(node.Redis);
        await using var writer = new StreamWriter(client.GetStream()) { AutoFlush = true };
        await writer.WriteLineAsync(line);
        using var reader = new StreamReader(client.GetStream(), leaveOpen: true);
        return await reader.ReadLineAsync();
    }

    /// <summary>In a container the server is process 1, which ignores its own SIGKILL.</summary>
    private async Task<ICluster> CreateClusterAsync(string driver, string image)
    {
        if (driver == "process")
        {
            var options = new ProcessClusterOptions
            {
                NodeBinary = Binary,
                RunDirectory = _folder.At(driver),
                NodeCount = 1,
                PointsFolder = _folder.At(driver),
            };
            return await ProcessCluster.CreateAsync(options, TimeProvider.System, default);
        }

        await File.WriteAllTextAsync(
            _folder.At("image", "Dockerfile"),
            $"FROM {DockerClusterOptions.DefaultToolbox}\nCOPY app /app\nUSER 65532\nCMD [\"/app\"]\n");
        var built =
            await Checkout.RunAsync("env", "DOCKER_BUILDKIT=0", "docker", "build", "-t", image, _folder.At("image"));
        if (built.Code != 0 && Environment.GetEnvironmentVariable("ELASTICKV_JEPSEN_NEEDS_ENGINE") is null)
            Assert.Ignore("There is no Docker Engine with the toolbox image");
        Assert.That(built.Code, Is.Zero, built.Output);
        var containers = new DockerClusterOptions
        {
            Engine = EngineAddress.FromEnvironment(),
            Image = image,
            RunDirectory = _folder.At(driver),
            NodeCount = 1,
            PointsFolder = _folder.At(driver),
        };
        return await DockerCluster.CreateAsync(containers, TimeProvider.System, default);
    }

    private async Task<string> ListSourceAsync() =>
        (await Checkout.RunAsync("find", Source, "-printf", "%p %s %T@\n")).Output;
}
