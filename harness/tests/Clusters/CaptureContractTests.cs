using System.Diagnostics;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Containers;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Tests.Clusters.Containers;
using Elastickv.Jepsen.Harness.Tests.Clusters.Local;
using Testcontainers.Elastickv;

namespace Elastickv.Jepsen.Harness.Tests.Clusters;

/// <summary>Each driver captures and restores every name of a regular file, with its bytes, holes and mode.</summary>
internal sealed class CaptureContractTests
{
    private const string Create = """
        mkdir -p store checkpoint
        echo table >store/1.sst && chmod 640 store/1.sst && ln store/1.sst checkpoint/1.sst
        echo first >segment && truncate -s 8M segment && echo last >>segment && truncate -s 16M segment
        ln segment checkpoint/segment
        : >LOCK
        echo secret >.hidden && chmod 400 .hidden
        echo name >"with space é"
        echo long >"store/$(printf %0200d 1)" && ln store/0* checkpoint/
        ln -s store/1.sst symbolic
        """;

    private const string List = """
        find . -type f | LC_ALL=C sort | while read -r file; do
            [ "$(stat -c %b "$file")" -lt 8192 ] || echo "no holes:"
            echo "$file $(stat -c %a "$file") $(cksum <"$file")"
        done
        """;

    [Test]
    public async Task Processes_keep_the_contract()
    {
        using var folder = new TestFolder();
        await using var cluster = await FakeCluster.CreateAsync(FakeCluster.Options(folder));

        await CheckAsync(cluster.Nodes[0], folder, script => RunAsync(folder.At("run/nodes/n1/data"), script));
    }

    [Test]
    [Category("Slow")]
    public async Task Containers_keep_the_contract()
    {
        using var engine = await RealEngine.ConnectAsync();
        using var folder = new TestFolder();
        var options = new DockerClusterOptions
        {
            Engine = EngineAddress.FromEnvironment(),
            RunDirectory = folder.At("run"),
            NodeCount = 1,
        };
        await using var cluster = await DockerCluster.CreateAsync(options, TimeProvider.System, default);
        var toolbox = cluster.Toolboxes[0];
        var owner = (await toolbox.RunAsync(["stat", "-c", "%u:%g", NodePaths.Data], default)).Trim();

        await CheckAsync(
            cluster.Nodes[0],
            folder,
            script => toolbox.RunAsync(["sh", "-ec", $"cd {NodePaths.Data}\n{script}"], default, owner));
    }

    private static async Task CheckAsync(INode node, TestFolder folder, Func<string, Task<string>> runOnDisk)
    {
        var original = await runOnDisk($"{Create}\n{List}");
        Assert.That(original.Trim().Split('\n'), Has.Length.EqualTo(9));

        var image = await node.CaptureAsync("copy", default);
        Assert.That(await RunAsync(folder.At("run/captures/copy/n1/data"), List), Is.EqualTo(original), "captured");

        await runOnDisk("echo more >>store/1.sst && echo new >store/2.sst && rm LOCK");
        await node.RestoreAsync(image, default);
        Assert.That(await runOnDisk(List), Is.EqualTo(original), "restored");
    }

    internal static async Task<string> RunAsync(string folder, string script)
    {
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-ec", script])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            UseShellExecute = false,
        })!;
        return await shell.StandardOutput.ReadToEndAsync();
    }
}
