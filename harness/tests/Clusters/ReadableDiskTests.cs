using System.Diagnostics;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

/// <summary>Each driver reads a node's files without the unused parts of its Raft logs.</summary>
internal sealed class ReadableDiskTests
{
    private const string Segment = "0000000000000000-0000000000000000.wal";

    [TestCase("process")]
    [TestCase("docker", Category = "Slow")]
    public async Task A_read_ends_each_log_after_its_records_and_a_capture_stays_whole(string driver)
    {
        using var folder = new TestFolder();
        await using var cluster = await CreateAsync(driver, folder);
        await RunAsync(cluster, folder, $"""
            mkdir -p n1/wal n1/group-2/wal n1/group-3/wal && cd n1
            (printf a; head -c 20000 /dev/zero; printf %0280000d 1) >wal/{Segment} && chmod 640 wal/{Segment}
            echo short >group-2/wal/{Segment}
            for file in wal/{Segment} wal/0.tmp group-3/wal/{Segment} other.tmp; do fallocate -l 1M $file; done
            """);

        var files = await ReadAsync(cluster);
        var whole = (await cluster.Nodes[0].CaptureAsync("whole", default)).Files;

        Assert.That(
            files.Select(file => (file.Path, file.Length)),
            Is.EquivalentTo(
            [
                ($"data/n1/wal/{Segment}", 75 * 4096L), ($"data/n1/group-2/wal/{Segment}", 6),
                ($"data/n1/group-3/wal/{Segment}", 4096), ("data/n1/other.tmp", 1 << 20),
            ]));
        foreach (var file in files)
        {
            var original = whole.Single(one => one.Path == file.Path);
            Assert.That(original.ReadContent().Span.StartsWith(file.ReadContent().Span), file.Path);
            Assert.That(file.Mode, Is.EqualTo(original.Mode), file.Path);
        }

        Assert.That(whole.Count(file => file.Length == 1 << 20), Is.EqualTo(4));
    }

    [TestCase("process")]
    [TestCase("docker")]
    [Explicit("It measures, and asserts no time: make bench runs it.")]
    [Category("Measurement")]
    public async Task Measure(string driver)
    {
        const int Rounds = 21;
        using var folder = new TestFolder();
        await using var cluster = await CreateAsync(driver, folder);
        var (sparse, allocated) = (new List<double>(), new List<double>());
        for (var round = 0; round < Rounds; round++)
        {
            sparse.Add(await TimeAsync("truncate -s"));
            allocated.Add(await TimeAsync("fallocate -l"));
        }

        var (usual, real) = (sparse.Order().ElementAt(Rounds / 2), allocated.Order().ElementAt(Rounds / 2));
        await TestContext.Progress.WriteLineAsync($"  copy of a node ({driver}): {real:0.0} ms with two preallocated "
            + $"logs of 64 MB, {real / usual:0.00} times that with sparse ones (at most 2)");

        async Task<double> TimeAsync(string extend)
        {
            await RunAsync(cluster, folder, $"""
                rm -rf n1 && mkdir -p n1/wal && cd n1/wal && head -c 20000 /dev/urandom >{Segment}
                {extend} 64M {Segment} && {extend} 64M 0.tmp
                """);
            var began = Stopwatch.GetTimestamp();
            Assert.That(await ReadAsync(cluster), Has.Count.EqualTo(1));
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
        }
    }

    private static Task<List<DiskFile>> ReadAsync(ICluster cluster) => ((IReadableDisk)cluster.Nodes[0]).ReadDiskAsync(
        image => image.Files.Where(file => file.Path.StartsWith("data/", StringComparison.Ordinal))
            .Select(file => DiskFile.Of(file.Path, file.ReadContent().ToArray()) with { Mode = file.Mode }).ToList(),
        default);

    private static async Task<ICluster> CreateAsync(string driver, TestFolder folder)
    {
        if (driver == "process")
            return await FakeCluster.CreateAsync(FakeCluster.Options(folder));
        using var engine = await RealEngine.ConnectAsync();
        var options = new DockerClusterOptions
        {
            Engine = EngineAddress.FromEnvironment(),
            RunDirectory = folder.At("run"),
            NodeCount = 1,
        };
        return await DockerCluster.CreateAsync(options, TimeProvider.System, default);
    }

    private static Task<string> RunAsync(ICluster cluster, TestFolder folder, string script) =>
        cluster is DockerCluster containers
            ? containers.Toolboxes[0].RunAsync(["sh", "-ec", $"cd {NodePaths.Data}\n{script}"], default)
            : CaptureContractTests.RunAsync(folder.At("run/nodes/n1/data"), script);
}
